package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.platform.http.Problem;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Responds to a failed check with the full failure message for the test's author. */
@RestControllerAdvice(basePackageClasses = CheckFailedAdvice.class)
@ConditionalOnTestTools
@Order(Ordered.HIGHEST_PRECEDENCE)
class CheckFailedAdvice {

    private final ReportGenerator reportGenerator;

    CheckFailedAdvice(ReportGenerator reportGenerator) {
        this.reportGenerator = reportGenerator;
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(CheckFailedException failed, HttpServletRequest request) {
        String text = String.valueOf(failed.getMessage());
        if (!failed.accounts().isEmpty()) {
            text = reportGenerator.complete(text, failed.accounts(), ReportGenerator.serverUrl(request));
        }
        return Problem.of(failed.status(), failed.code(), text).toResponse(request.getServletPath());
    }
}
