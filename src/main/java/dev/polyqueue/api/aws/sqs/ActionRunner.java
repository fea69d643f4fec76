package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.EngineException.Overloaded;
import dev.polyqueue.engine.EngineException.QueueChanged;
import dev.polyqueue.engine.EngineException.QueueMissing;
import dev.polyqueue.engine.EngineException.StoreUnavailable;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.platform.web.ApiRequest;
import dev.polyqueue.platform.web.ApiResponse;
import dev.polyqueue.platform.web.FaultInjector;
import dev.polyqueue.platform.web.FaultInjector.ApiCall;
import dev.polyqueue.platform.web.HttpExchange;
import dev.polyqueue.platform.web.RequestObserver;
import dev.polyqueue.api.aws.sqs.Actions.Action;
import dev.polyqueue.api.aws.sqs.auth.SignatureVerifier;
import dev.polyqueue.api.aws.sqs.auth.SignatureVerifier.Signer;
import dev.polyqueue.api.aws.sqs.auth.SigningSecret;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Answer;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.QueryParameters;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/** Runs the action of a request and answers with its result, whatever the protocol. */
final class ActionRunner {

    private final SingletonSupplier<Actions> actions;
    private final SqsSettings settings;
    private final Keys<SigningSecret> keys;
    private final SignatureVerifier signatures;
    private final FaultInjector faults;

    /** @param actions called for the first request: the web server is created before the database is ready */
    ActionRunner(
            Supplier<Actions> actions,
            SqsSettings settings,
            Keys<SigningSecret> keys,
            SignatureVerifier signatures,
            FaultInjector faults) {
        this.actions = SingletonSupplier.of(actions);
        this.settings = settings;
        this.keys = keys;
        this.signatures = signatures;
        this.faults = faults;
    }

    /**
     * @param in parses the parameters; called only if the action exists. Exceptions that it throws are answered as errors
     * @param query the parameters that may contain credentials, or null if the protocol has none
     */
    void run(Exchange exchange, Supplier<Parameters> in, @Nullable QueryParameters query, @Nullable QueuePath path) {
        try {
            Actions all = actions.obtain();
            Action action = all.named(exchange.action());
            exchange.recordAction(exchange.action()); // only if it exists, to limit the number of values
            Call call = call(exchange, query, path);
            Parameters parameters = in.get();
            if (all.mayBlock(exchange.action(), parameters, call)) {
                exchange.answerOnWorker(() -> run(exchange, action, parameters, call));
            } else {
                exchange.answer(run(exchange, action, parameters, call));
            }
        } catch (RuntimeException refused) {
            exchange.fail(refused);
        }
    }

    private CompletableFuture<? extends Result> run(Exchange exchange, Action action, Parameters in, Call call) {
        return faults.run(
                () -> new ApiCall(Dialect.SQS, call.account(), exchange.action(), () -> queueName(in, call)),
                exchange.request()::runOnWorker,
                () -> action.run(in, call));
    }

    /** The name in the parameter {@code QueueName}, in the queue's URL or in the request's path. */
    private static @Nullable String queueName(Parameters in, Call call) {
        String name = in.text(Member.QUEUE_NAME);
        String url = in.text(Member.QUEUE_URL);
        QueuePath path = url == null || url.isEmpty() ? call.path() : QueuePath.of(url);
        return name != null || path == null ? name : path.name();
    }

    /**
     * Answers with the messages of a queue without receiving them.
     *
     * @param query the parameters that may contain credentials
     */
    void peek(Exchange exchange, PeekMessages.Request wanted, QueryParameters query, @Nullable QueuePath path) {
        exchange.answerOnWorker(() -> actions.obtain().peek(wanted, call(exchange, query, path)));
    }

    /** The context of a request, whose signature is checked if requests need one. */
    private Call call(Exchange exchange, @Nullable QueryParameters query, @Nullable QueuePath path) {
        Signer signer = null;
        if (keys.areRequired()) {
            SqsEndpoint.checkLength(exchange.request());
            signer = signatures.verify(exchange.request());
            signer.key().use(exchange.action().startsWith("SendMessage"), SqsError.RATE_EXCEEDED::exception);
        }
        return Call.of(
                exchange.request(), settings, exchange.action(), signer, query, path, exchange::recordDestination);
    }

    /** A request and its answer, which uses the protocol of the request. */
    static final class Exchange extends HttpExchange<Result> {

        private static final Logger LOG = LoggerFactory.getLogger(ActionRunner.class);

        private final Protocol protocol;
        private final String action;
        private final String requestId = Ids.requestId();

        Exchange(ApiRequest request, ApiResponse response, Protocol protocol, String action, RequestObserver observer) {
            super(request, response, observer);
            this.protocol = protocol;
            this.action = action;
        }

        String action() {
            return action;
        }

        @Override
        protected void render(Result result, ApiResponse to) {
            write(protocol.result(action, result, requestId), to);
        }

        @Override
        protected void renderError(Throwable failure, ApiResponse to) {
            write(protocol.error(errorOf(failure), requestId), to);
        }

        /**
         * The SQS error for any failure. {@code AttemptNotRepeatable} is not among them: ReceiveMessage answers that, because the error
         * names the attempt id. SDKs retry throttled and unavailable calls by themselves.
         */
        private static SqsException errorOf(Throwable failure) {
            Throwable cause = EngineException.causeOf(failure);
            if (cause instanceof SqsException error) {
                return error;
            }
            if (cause instanceof QueueMissing) {
                return SqsError.QUEUE_DOES_NOT_EXIST.exception();
            }
            if (cause instanceof Overloaded) {
                return SqsError.REQUEST_THROTTLED.exception();
            }
            // If the engine has cancelled the call because the client has disconnected, nobody will read the answer.
            if (cause instanceof StoreUnavailable
                    || cause instanceof QueueChanged
                    || cause instanceof CancellationException) {
                return SqsError.SERVICE_UNAVAILABLE.exception();
            }
            LOG.error("Unexpected error while handling an SQS request", cause);
            return SqsError.INTERNAL_FAILURE.exception();
        }

        private void write(Answer answer, ApiResponse to) {
            to.status(answer.status()).contentType(answer.contentType()).header("x-amzn-RequestId", requestId);
            if (answer.queryError() != null) {
                to.header("x-amzn-query-error", answer.queryError());
            }
            to.body(answer.bytes(), answer.length());
        }

        @Override
        protected boolean mustArrive(Result result) {
            return result.mustArrive();
        }

        @Override
        protected long renderedBytes(Result result) {
            return result.renderedBytes();
        }

        @Override
        protected void undelivered(Result result) {
            result.undelivered();
        }
    }
}
