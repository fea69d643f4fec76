package dev.polyqueue.platform.push;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import org.apache.hc.core5.http.nio.AsyncEntityProducer;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.jspecify.annotations.Nullable;

/** The body of a request. It is dropped once it is written, because the response may take many minutes. */
final class RequestBody implements AsyncEntityProducer {

    private final int length;
    private volatile @Nullable ByteBuffer unwritten;

    RequestBody(byte[] bytes) {
        this.length = bytes.length;
        this.unwritten = ByteBuffer.wrap(bytes);
    }

    boolean isWritten() {
        return unwritten == null;
    }

    @Override
    public void produce(DataStreamChannel channel) throws IOException {
        ByteBuffer rest = unwritten;
        if (rest != null) {
            channel.write(rest);
            if (!rest.hasRemaining()) {
                unwritten = null;
                channel.endStream();
            }
        }
    }

    @Override
    public int available() {
        return isWritten() ? 0 : Integer.MAX_VALUE;
    }

    @Override
    public long getContentLength() {
        return length;
    }

    @Override
    public @Nullable String getContentType() {
        return null; // among the request's headers
    }

    @Override
    public @Nullable String getContentEncoding() {
        return null;
    }

    @Override
    public boolean isChunked() {
        return false;
    }

    @Override
    public Set<String> getTrailerNames() {
        return Set.of();
    }

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public void failed(Exception cause) {}

    @Override
    public void releaseResources() {}
}
