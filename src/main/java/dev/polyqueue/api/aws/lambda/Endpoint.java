package dev.polyqueue.api.aws.lambda;

import dev.polyqueue.engine.function.FunctionKey;
import java.net.URI;
import java.time.Duration;

/**
 * Where and how a function is invoked, with all defaults applied (contract sections 1 and 2).
 *
 * @param url the whole URL to post to, which {@link dev.polyqueue.platform.push.HttpAddress#of} accepts
 * @param concurrency the limit of the URL: the lowest that any function of any account declares for it
 */
public record Endpoint(FunctionKey function, URI url, int concurrency, Duration timeout, boolean allowEmptyAnswer) {}
