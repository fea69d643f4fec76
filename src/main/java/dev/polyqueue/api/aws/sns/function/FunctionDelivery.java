package dev.polyqueue.api.aws.sns.function;

import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.invoke.FunctionUsage;
import dev.polyqueue.api.aws.lambda.invoke.InvocationPermit;
import dev.polyqueue.api.aws.lambda.invoke.Invoker;
import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.api.aws.sns.subscription.attribute.EndpointBlocklist;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.topic.AttemptResult;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.push.SigningKeyService;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Invokes the function of a subscription. On AWS, SNS hands the event to Lambda, which queues it and does the retries.
 * Local endpoints have no such queue, so this plays both parts.
 */
@Component
public class FunctionDelivery {

    /** Why a declared function was not invoked. A test may leave it without a handler on purpose. */
    public static final String NO_HANDLER = "The function has no endpoint, and no handler is attached";

    private final EndpointResolver endpoints;
    private final Invoker invoker;
    private final SigningKeyService keys;
    private final FunctionUsage usage;
    private final EndpointBlocklist blocked;

    /** The requests for a permit that have not been granted yet, with their accounts. */
    private final Map<CompletableFuture<InvocationPermit>, String> waiting = new ConcurrentHashMap<>();

    FunctionDelivery(
            EndpointResolver endpoints,
            Invoker invoker,
            SigningKeyService keys,
            FunctionUsage usage,
            EndpointBlocklist blocked) {
        this.endpoints = endpoints;
        this.invoker = invoker;
        this.keys = keys;
        this.usage = usage;
        this.blocked = blocked;
    }

    /** Why a template's function refuses its topic, without a full stop; empty if it may be invoked. */
    public Optional<String> refusal(Topic topic, Subscription subscription) {
        return blocked.contains(subscription, subscription.endpoint().address())
                ? functionOf(subscription)
                        .map(arn -> "The function " + arn.name() + " does not allow the topic "
                                + topic.key().name()
                                + " to invoke it. Add an AWS::Lambda::Permission for lambda:InvokeFunction and"
                                + " sns.amazonaws.com, with the topic as its SourceArn, or load the template that has"
                                + " it")
                : Optional.empty();
    }

    /** The endpoint of the function that the ARN names, in the topic's account and region; empty if it has none. */
    public Optional<Endpoint> endpointOf(Topic topic, Subscription subscription) {
        return keyOf(topic, subscription).flatMap(endpoints::find);
    }

    /** Whether the subscription is for a function that has no endpoint yet. Answers from memory. */
    public boolean awaitsEndpoint(Topic topic, Subscription subscription) {
        return SubscriptionAttributes.of(subscription).protocol() == SubscriptionProtocol.LAMBDA
                && endpointOf(topic, subscription).isEmpty()
                && refusal(topic, subscription).isEmpty();
    }

    /** Whether an attempt has failed for that reason. The function may have got an endpoint since. */
    public static boolean awaitedEndpoint(Subscription subscription, @Nullable String reason) {
        return NO_HANDLER.equals(reason) || whyNoEndpoint(subscription).equals(reason);
    }

    /** See {@link EndpointResolver#isDeclared}. */
    public boolean isDeclared(Topic topic, Subscription subscription) {
        return keyOf(topic, subscription).filter(endpoints::isDeclared).isPresent();
    }

    private static Optional<FunctionKey> keyOf(Topic topic, Subscription subscription) {
        return functionOf(subscription)
                .map(arn -> new FunctionKey(topic.account(), topic.key().region(), arn.name()));
    }

    /** Explains why {@link #endpointOf} finds nothing, in a sentence without a full stop. */
    public static String whyNoEndpoint(Subscription subscription) {
        return functionOf(subscription)
                .map(arn -> "The function " + arn.name() + " has no endpoint. Set POLYQUEUE_LAMBDA_ENDPOINT, or "
                        + "declare the function with an endpoint in a queue file")
                .orElse("Its endpoint is not a function ARN");
    }

    private static Optional<FunctionArn> functionOf(Subscription subscription) {
        return FunctionArn.parse(subscription.endpoint().address());
    }

    /**
     * Makes one attempt, as soon as it gets a permit. Returns at once. The future fails only if the attempt is
     * {@link #withdraw withdrawn}.
     *
     * @param event called on another thread, and may block
     */
    public CompletableFuture<AttemptResult> invoke(Topic topic, Endpoint endpoint, Supplier<byte[]> event) {
        usage.noteSubscription(endpoint.function(), topic.key());
        CompletableFuture<InvocationPermit> permit = invoker.awaitPermit(endpoint);
        waiting.put(permit, endpoint.function().account());
        return permit.whenComplete((_, _) -> waiting.remove(permit))
                // A new server may need longer for the key that signs the event than an endpoint has to connect.
                .thenCombine(keys.prepared(), (granted, _) -> granted)
                .thenCompose(granted -> granted.invoke(event))
                .thenApply(FunctionDelivery::resultOf);
    }

    private static AttemptResult resultOf(Outcome outcome) {
        if (outcome.kind() == Outcome.Kind.SUCCESS) {
            return AttemptResult.ACCEPTED;
        }
        // Three processing failures drop a message, so only the function's own count. On AWS, there are no others
        return outcome.kind() == Outcome.Kind.FUNCTION_ERROR || outcome.timedOut()
                ? AttemptResult.processingFailed(outcome.reason())
                : AttemptResult.failed(outcome.reason());
    }

    /** Ends the attempts of these accounts that still wait for a permit, after their pushes have been discarded. */
    public void withdraw(Collection<String> accounts) {
        waiting.forEach((permit, account) -> {
            if (accounts.contains(account)) {
                permit.cancel(false);
            }
        });
    }
}
