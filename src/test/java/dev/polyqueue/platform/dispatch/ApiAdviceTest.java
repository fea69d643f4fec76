package dev.polyqueue.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import jakarta.servlet.http.HttpServletRequest;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.StaticApplicationContext;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.ControllerAdviceBean;

class ApiAdviceTest {

    /** Abstract, so that the component scan of other tests finds neither it nor its subclasses. */
    @RestControllerAdvice
    abstract static class CatchAll {

        @ExceptionHandler
        void unexpected(ApiCall call, Throwable failure) {}
    }

    static class Valid extends CatchAll {

        @ExceptionHandler({IllegalStateException.class, IllegalArgumentException.class})
        void refused(RuntimeException failure) {}
    }

    static class TakesServletRequest extends CatchAll {

        @ExceptionHandler
        void refused(IllegalStateException failure, HttpServletRequest request) {}
    }

    static class TakesOnlyOneOfItsExceptions extends CatchAll {

        @ExceptionHandler({IllegalStateException.class, IllegalArgumentException.class})
        void refused(IllegalStateException failure) {}
    }

    @Test
    void aHandlerMayTakeTheCallAndTheException() {
        assertThatNoException().isThrownBy(() -> load(Valid.class));
    }

    @Test
    void anyOtherParameterPreventsStartup() {
        assertThatIllegalStateException()
                .isThrownBy(() -> load(TakesServletRequest.class))
                .withMessageContainingAll("TakesServletRequest.refused", "cannot take a HttpServletRequest");
    }

    @Test
    void anExceptionParameterMustFitEveryHandledType() {
        assertThatIllegalStateException()
                .isThrownBy(() -> load(TakesOnlyOneOfItsExceptions.class))
                .withMessageContaining("TakesOnlyOneOfItsExceptions.refused");
    }

    private static void load(Class<?> advice) {
        try (StaticApplicationContext context = new StaticApplicationContext()) {
            context.registerSingleton("advice", advice);
            context.refresh();
            ApiAdvice.of(Object.class, ControllerAdviceBean.findAnnotatedBeans(context));
        }
    }
}
