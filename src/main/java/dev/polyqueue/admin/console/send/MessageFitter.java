package dev.polyqueue.admin.console.send;

import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the names and types, and drops the empty attributes, that an exported message has and the target queue does
 * not allow. It tries each part in an otherwise valid message, so the rules stay in the APIs.
 */
final class MessageFitter {

    /** Valid as a body, as a name and as a value, in every API. */
    private static final String PLAIN = "x";

    /** With a hyphen and the digest, a name has at most the 64 characters of a channel. */
    private static final int MAX_KEPT = 55;

    private static final int DIGEST_LENGTH = 8;

    private final Predicate<OutgoingMessage> isAccepted;
    private final boolean needsGroup;

    /** @param needsGroup whether the queue is a FIFO queue. Another one does without a group that it cannot name */
    MessageFitter(Predicate<OutgoingMessage> isAccepted, boolean needsGroup) {
        this.isAccepted = isAccepted;
        this.needsGroup = needsGroup;
    }

    /** @param differences gets what was changed */
    OutgoingMessage fit(OutgoingMessage message, Set<ImportDifference> differences) {
        String id = message.deduplicationId();
        return new OutgoingMessage(
                message.body(),
                attributes(message.attributes(), differences),
                message.delay(),
                message.priority(),
                group(message.channel(), differences),
                group(message.messageGroup(), differences),
                id == null || accepts(List.of(), PLAIN, id) ? id : DigestUtils.sha256Hex(id),
                message.systemAttributes());
    }

    private @Nullable String group(@Nullable String name, Set<ImportDifference> differences) {
        if (name == null || !needsGroup || accepts(List.of(), name, PLAIN)) {
            return name;
        }
        differences.add(ImportDifference.GROUP_RENAMED);
        return portable(name);
    }

    private List<Attribute> attributes(List<Attribute> attributes, Set<ImportDifference> differences) {
        List<Attribute> fitted = new ArrayList<>();
        for (Attribute original : attributes) {
            Attribute attribute = withValidType(original, differences);
            String name = attribute.name();
            if ("".equals(attribute.value()) && !accepts(new Attribute(PLAIN, attribute.type(), ""))) {
                differences.add(ImportDifference.EMPTY_ATTRIBUTE);
            } else if (name != null && !accepts(new Attribute(name, null, PLAIN))) {
                differences.add(ImportDifference.ATTRIBUTE_RENAMED);
                fitted.add(new Attribute(portable(name), attribute.type(), attribute.value()));
            } else {
                fitted.add(attribute);
            }
        }
        return fitted;
    }

    /** MNS stores any value under any type, such as the NUMBER {@code 1,5}. */
    private Attribute withValidType(Attribute attribute, Set<ImportDifference> differences) {
        if (accepts(new Attribute(PLAIN, attribute.type(), attribute.value()))
                || !accepts(new Attribute(PLAIN, null, attribute.value()))) {
            return attribute;
        }
        differences.add(ImportDifference.ATTRIBUTE_TYPE);
        return new Attribute(attribute.name(), null, attribute.value());
    }

    private boolean accepts(Attribute attribute) {
        return accepts(List.of(attribute), PLAIN, PLAIN);
    }

    private boolean accepts(List<Attribute> attributes, String group, String deduplicationId) {
        return isAccepted.test(new OutgoingMessage(PLAIN, attributes, null, null, group, group, deduplicationId, null));
    }

    /** The digest keeps names apart that differ only in what is replaced or cut off. */
    private static String portable(String name) {
        String plain = name.replaceAll("[^A-Za-z0-9_-]", "_");
        return plain.substring(0, Math.min(plain.length(), MAX_KEPT)) + "-"
                + DigestUtils.sha256Hex(name).substring(0, DIGEST_LENGTH);
    }
}
