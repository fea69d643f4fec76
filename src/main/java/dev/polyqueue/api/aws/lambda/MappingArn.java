package dev.polyqueue.api.aws.lambda;

import dev.polyqueue.api.aws.Arn;
import dev.polyqueue.engine.function.EventSourceMapping;
import java.util.Optional;

/** The ARN of an event source mapping (contract section 6). */
public record MappingArn(String region, String account, String uuid) {

    private static final String PREFIX = "event-source-mapping:";

    public static MappingArn of(EventSourceMapping mapping) {
        return new MappingArn(
                mapping.queue().region(),
                mapping.queue().account(),
                mapping.id().toString());
    }

    /** Parses an ARN; empty if the text is not that of a mapping. Does not validate the UUID. */
    public static Optional<MappingArn> parse(String text) {
        return Arn.parse(text)
                .filter(arn -> arn.service().equals(FunctionArn.SERVICE)
                        && arn.resource().startsWith(PREFIX))
                .map(arn -> new MappingArn(
                        arn.region(), arn.account(), arn.resource().substring(PREFIX.length())));
    }

    public Arn toArn() {
        return new Arn(Arn.partitionOf(region), FunctionArn.SERVICE, region, account, PREFIX + uuid);
    }

    @Override
    public String toString() {
        return toArn().toString();
    }
}
