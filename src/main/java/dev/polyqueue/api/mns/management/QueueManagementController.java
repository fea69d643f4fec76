package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.management.web.Actions;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
import org.springframework.web.bind.annotation.RequestMapping;

/**
 * The actions on queues (contract section 4).
 *
 * @see <a href="https://api.alibabacloud.com/document/Mns-open/2022-01-19/overview">Mns-open API Reference</a>
 */
@ApiController(Api.MNS)
@Actions
@Tag(name = "Queues", description = "Create, find, configure and delete queues")
class QueueManagementController {

    private final QueueManagementService queues;

    QueueManagementController(QueueManagementService queues) {
        this.queues = queues;
    }

    /**
     * Create a queue. If the queue already exists with the same type, policy and attributes, it is left unchanged,
     * including its tags. Omitted attributes are compared using their defaults.
     *
     * <p>If the server requires keys, you need permission to send to the dead-letter policy's target queue.
     */
    @RequestMapping("/CreateQueue")
    Acknowledgement createQueue(
            MnsCaller caller, @Valid CreateQueueRequest request, @Valid QueueSettingsRequest settings) {
        queues.create(caller, request, settings);
        return Acknowledgement.OK;
    }

    /** Configure a queue. Changes only the attributes in the request. */
    @RequestMapping("/SetQueueAttributes")
    Acknowledgement setQueueAttributes(
            MnsCaller caller, @Valid QueueRequest request, @Valid QueueSettingsRequest settings) {
        queues.setAttributes(caller, request.queueName(), settings);
        return Acknowledgement.OK;
    }

    /** Get a queue. The three message counts are exact. */
    @RequestMapping("/GetQueueAttributes")
    Callable<QueueData> getQueueAttributes(MnsCaller caller, @Valid QueueRequest request) {
        return () -> queues.get(caller, request.queueName());
    }

    /** Delete a queue and its messages. Succeeds even if it does not exist. */
    @RequestMapping("/DeleteQueue")
    Acknowledgement deleteQueue(MnsCaller caller, @Valid QueueRequest request) {
        queues.delete(caller, request.queueName());
        return Acknowledgement.OK;
    }

    /** List queues. Sorted by name. */
    @RequestMapping("/ListQueue")
    @ReadsManyResources
    Callable<Page<QueueData>> listQueue(MnsCaller caller, @Valid ListQueueRequest request, @Valid PageRequest page) {
        return () -> queues.list(caller, request, page);
    }
}
