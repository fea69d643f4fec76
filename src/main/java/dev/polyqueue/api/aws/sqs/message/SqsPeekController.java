package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sqs.queue.QueuePath;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.platform.dispatch.ApiController;
import jakarta.validation.Valid;
import java.util.concurrent.Callable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * LocalStack's developer endpoint, which is not part of SQS.
 *
 * @see <a href="https://docs.localstack.cloud/aws/services/sqs/">LocalStack's SQS documentation</a>
 */
@ApiController(Api.SQS)
class SqsPeekController {

    private final SqsPeekService messages;

    SqsPeekController(SqsPeekService messages) {
        this.messages = messages;
    }

    /**
     * Shows the messages of a queue without receiving them. It needs the right to ReceiveMessage, and responds like it.
     */
    @RequestMapping(
            path = QueuePath.PEEK_ENDPOINT,
            method = {RequestMethod.GET, RequestMethod.HEAD, RequestMethod.POST})
    Callable<ReceiveMessageResult> peekMessages(
            @Valid PeekMessagesRequest request,
            @RequestParam(name = "ShowInvisible", defaultValue = "false") boolean showInvisible,
            @RequestParam(name = "ShowDelayed", defaultValue = "false") boolean showDelayed,
            AwsCaller caller) {
        return () -> messages.peek(request, showInvisible, showDelayed, caller);
    }
}
