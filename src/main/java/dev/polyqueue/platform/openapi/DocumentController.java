package dev.polyqueue.platform.openapi;

import dev.polyqueue.platform.http.StaticFileBudget;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Arrays;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Serves the documents as they are checked in, whether generated or written by hand. */
@RestController
class DocumentController {

    @GetMapping(ApiDocument.FOLDER + "{document}")
    ResponseEntity<Resource> getDocument(@PathVariable String document, HttpServletRequest request) throws IOException {
        String path = Arrays.stream(ApiDocument.values())
                .map(ApiDocument::path)
                .filter((ApiDocument.FOLDER + document)::equals)
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        Resource file = new ClassPathResource(path);
        StaticFileBudget.reserve(request, file);
        return ResponseEntity.ok().contentType(MediaType.APPLICATION_YAML).body(file);
    }
}
