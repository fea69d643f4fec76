package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.api.oci.Listing.Page;
import dev.polyqueue.api.oci.Listing.PageToken;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Lists the channels of a consumer group that contain messages, sorted by id (contract section 3.4). */
final class ListChannels implements OciRoutes.Action {

    private static final String TOKEN_PREFIX = "c";

    private final QueueDirectory directory;
    private final MessageService messages;

    ListChannels(QueueDirectory directory, MessageService messages) {
        this.directory = directory;
        this.messages = messages;
    }

    @Override
    public CompletableFuture<OciResponse> run(Call call) {
        int limit = Page.limit(call);
        String after = lastChannel(call.text("page"));
        String filter = call.text("channelFilter", 1, MessageContent.MAX_CHANNEL_LENGTH);
        OciGroup group = directory.openGroup(call);
        return messages.deadLetterExhausted(group.engineQueue(), group.group())
                .thenCompose(moved -> messages.channels(group.engineQueue(), group.group()))
                .thenApply(names -> page(names, filter, after, limit));
    }

    private static OciResponse page(List<String> names, @Nullable String filter, @Nullable String after, int limit) {
        List<String> rest = names.stream()
                .filter(name -> filter == null || filter.equals(name))
                .dropWhile(name -> after != null && compare(name, after) <= 0)
                .toList();
        if (rest.size() <= limit) {
            return OciResponse.ok(new Page.Collection(rest));
        }
        String next = PageToken.encode(TOKEN_PREFIX + rest.get(limit - 1));
        return OciResponse.ok(new Page.Collection(rest.subList(0, limit)), Map.of("opc-next-page", next));
    }

    private static int compare(String left, String right) {
        return Arrays.compareUnsigned(left.getBytes(StandardCharsets.UTF_8), right.getBytes(StandardCharsets.UTF_8));
    }

    /** The last channel of the previous page; null if there is none. */
    private static @Nullable String lastChannel(@Nullable String token) {
        if (token == null) {
            return null;
        }
        String text = PageToken.decode(token);
        if (text.length() <= TOKEN_PREFIX.length() || !text.startsWith(TOKEN_PREFIX)) {
            throw PageToken.invalidToken();
        }
        return text.substring(TOKEN_PREFIX.length());
    }
}
