package dev.polyqueue.admin;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueService;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import dev.polyqueue.platform.http.InvalidRequestException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Answers ElasticMQ's health check, and serves the statistics that ElasticMQ 1.6 and earlier have on port 9325. */
@RestController
class ElasticMqController {

    private static final int LOCALSTACK_PORT = 4566;

    record QueueStatistics(String name, Counts statistics) {}

    record Counts(
            long approximateNumberOfVisibleMessages,
            long approximateNumberOfInvisibleMessages,
            long approximateNumberOfMessagesDelayed) {}

    record QueueAttributes(String name, Map<String, String> attributes) {}

    private final LocalStackController localStack;
    private final QueueService queues;
    private final MessageService messages;
    private final SqsQueueService sqs;
    private final AwsSettings settings;

    ElasticMqController(
            LocalStackController localStack,
            QueueService queues,
            MessageService messages,
            SqsQueueService sqs,
            AwsSettings settings) {
        this.localStack = localStack;
        this.queues = queues;
        this.messages = messages;
        this.sqs = sqs;
        this.settings = settings;
    }

    /**
     * Older versions of LocalStack have their health check at the same path, so requests to LocalStack's port get its
     * response.
     */
    @GetMapping("/health")
    ResponseEntity<String> health(HttpServletRequest request) {
        ResponseEntity<String> health = localStack.health(request);
        if (request.getServerPort() == LOCALSTACK_PORT) {
            return health;
        }
        return ResponseEntity.status(health.getStatusCode())
                .contentType(MediaType.TEXT_PLAIN)
                .body(health.getStatusCode().is2xxSuccessful() ? "OK" : "Not ready");
    }

    @ReadsManyResources
    @GetMapping({"/statistics/queues", "/statistics/queues/"})
    Callable<List<QueueStatistics>> statistics() {
        return () -> {
            List<Queue> all = ofDefaultAccount().toList();
            Iterator<MessageCounts> counted = messages.countQueues(all).iterator();
            return all.stream()
                    .map(queue -> {
                        MessageCounts counts = counted.next();
                        return new QueueStatistics(
                                queue.key().name(), new Counts(counts.visible(), counts.inFlight(), counts.delayed()));
                    })
                    .toList();
        };
    }

    /** The path names no region, so this chooses the oldest queue of that name that clients can reach. */
    @GetMapping("/statistics/queues/{name}")
    Callable<QueueAttributes> attributes(@PathVariable String name) {
        String region = settings.oneRegion() ? settings.region() : null;
        Queue queue = queues.findOldest(Provider.AWS, settings.account(), region, name)
                .orElseThrow(() -> InvalidRequestException.notFound("There is no queue named " + name));
        return () -> new QueueAttributes(name, sqs.allAttributes(queue));
    }

    /** The SQS queues in all regions that clients can reach, by name. */
    private Stream<Queue> ofDefaultAccount() {
        return queues.outlines(settings.account()).stream()
                .filter(queue -> queue.key().provider() == Provider.AWS)
                .filter(queue -> !settings.oneRegion() || queue.key().region().equals(settings.region()))
                .sorted(Comparator.comparing(queue -> queue.key().name()));
    }
}
