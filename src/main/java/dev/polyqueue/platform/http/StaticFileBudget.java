package dev.polyqueue.platform.http;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;

/**
 * Reserves memory for a large static file before it is read, because each response buffers its own copy. It hooks into
 * all of Spring's resource handlers, including those that Springdoc registers.
 */
@Component
public final class StaticFileBudget implements BeanPostProcessor {

    /**
     * Reserves the size of a file over 64 KiB until the response has been sent.
     *
     * @throws ResponseStatusException with status 429, if a request body of that size would be throttled
     */
    public static void reserve(HttpServletRequest request, Resource file) throws IOException {
        Exchange exchange = Exchange.find(request); // a separate management port has none
        if (exchange != null && !exchange.tryReserveForResponse(file.contentLength(), 0)) {
            throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS);
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof SimpleUrlHandlerMapping mapping) {
            mapping.getUrlMap().values().stream()
                    .filter(ResourceHttpRequestHandler.class::isInstance)
                    .distinct()
                    .forEach(handler -> addTo((ResourceHttpRequestHandler) handler));
        }
        return bean;
    }

    /** The transformer comes first, or a caching one would skip it. */
    private static void addTo(ResourceHttpRequestHandler handler) {
        handler.getResourceTransformers().addFirst((request, resolved, chain) -> {
            Resource file = chain.transform(request, resolved);
            long modified = handler.isUseLastModified() ? file.lastModified() : -1;
            // Spring reads ranges even for a HEAD request
            boolean readsFile = request.getMethod().equals("GET") || request.getHeader(HttpHeaders.RANGE) != null;
            if (readsFile && !new ServletWebRequest(request).checkNotModified(modified)) {
                reserve(request, file);
            }
            return file;
        });
        try {
            handler.afterPropertiesSet(); // rebuilds the transformer chain
        } catch (Exception failure) {
            throw new BeanInitializationException("Cannot initialize " + handler, failure);
        }
    }
}
