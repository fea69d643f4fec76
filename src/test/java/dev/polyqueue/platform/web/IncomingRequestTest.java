package dev.polyqueue.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.MemoryBudget;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IncomingRequestTest {

    private static final int MIB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(8 * MIB);

    private IncomingRequest unfinished(int announced, int sent) {
        HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/");
        head.headers().set(HttpHeaderNames.HOST, "localhost").set(HttpHeaderNames.CONTENT_LENGTH, announced);
        IncomingRequest request = new IncomingRequest(head, budget);
        request.add(new DefaultHttpContent(Unpooled.wrappedBuffer(new byte[sent])));
        return request;
    }

    @Test
    void unfinishedRequestsTakeAtMostHalfOfTheMemoryBudget() {
        List<IncomingRequest> requests =
                Stream.generate(() -> unfinished(2 * MIB, MIB)).limit(5).toList();
        assertThat(budget.used()).isEqualTo(4 * MIB);

        requests.forEach(IncomingRequest::release);
        assertThat(budget.used()).isZero();
    }

    @Test
    void announcingALargeBodyReservesNothing() {
        unfinished(2 * MIB, 100);

        assertThat(budget.used()).isZero();
    }
}
