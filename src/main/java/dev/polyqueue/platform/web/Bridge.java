package dev.polyqueue.platform.web;

import java.util.Map;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;

/** Serves the APIs that have no controllers yet. */
final class Bridge {
    static final class Served extends RuntimeException {
        Served() {
            super(null, null, false, false);
        }
    }

    private static final Map<String, Integer> ORDER = Map.of("sqsJson", 100, "sqsPeek", 200, "mnsCertificate", 350, "mns", 400, "oci", 500, "sqsQuery", 600);

    static Stream<Map.Entry<Integer, ApiDetector>> detectors(ListableBeanFactory beans) {
        return beans.getBeansOfType(HttpApi.class).entrySet().stream().map(api -> Map.entry(ORDER.getOrDefault(api.getKey(), 0), (ApiDetector) request -> {
            ApiResponse response = new ApiResponse();
            if (!api.getValue().serve(request, response)) {
                return null;
            }
            Exchange exchange = request.exchange();
            response.sent.thenAccept(undo -> exchange.whenClosed(() -> {
                if (!exchange.isDelivered()) {
                    undo.run();
                }
            }));
            exchange.respondWhen(response.sent, () -> {
                if (response.sent.isCancelled()) {
                    exchange.cut();
                }
                return response;
            });
            throw new Served();
        }));
    }
}
