package dev.polyqueue.api.aws.sqs.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One of the wire protocols (contract section 1). */
public interface Protocol {

    Answer result(String action, Result result, String requestId);

    Answer error(SqsException error, String requestId);

    /**
     * A rendered answer.
     *
     * @param queryError the value of the header {@code x-amzn-query-error}, or null to send none
     * @param bytes the buffer with the body, valid until this thread renders another answer
     * @param length the length of the body in the buffer
     */
    record Answer(int status, String contentType, @Nullable String queryError, byte[] bytes, int length) {}

    /** The result of an action, which writes its members to the answer. */
    @FunctionalInterface
    public interface Result {

        /** The result of an action without output. */
        Result NONE = out -> {};

        void write(Writer out);

        /** Whether the action has no output at all, not even an empty one. */
        default boolean isVoid() {
            return this == NONE;
        }

        /** About how many bytes the messages in the result have at most once they are written, in any protocol. */
        default long renderedBytes() {
            return 0;
        }

        /** Whether {@link #undelivered} must be called if the client does not get the result. */
        default boolean mustArrive() {
            return false;
        }

        /** Called if the client disconnected before it got the result; may be called on any thread. */
        default void undelivered() {}

        /**
         * Writes the members of a result, or of a structure inside it, in the form of a protocol. Empty collections are left out
         * (contract section 1.2).
         */
        interface Writer {

            default void text(Member member, String value) {
                text(member, value.getBytes(StandardCharsets.UTF_8));
            }

            /** Writes text that is already in UTF-8. */
            void text(Member member, byte[] utf8);

            void number(Member member, long value);

            void flag(Member member, boolean value);

            /** Writes bytes as base64. */
            void binary(Member member, byte[] bytes);

            void texts(Member member, List<String> values);

            /** Writes values by name. */
            void map(Member member, Map<String, String> values);

            /** Writes a list of structures. */
            <T> void list(Member member, List<T> items, Part<T> part);

            /** Writes structures by name. */
            <T> void structures(Member member, List<T> items, Function<T, String> name, Part<T> part);

            /** Writes the members of one structure. */
            @FunctionalInterface
            interface Part<T> {
                void write(T item, Writer out);
            }
        }
    }

    /** A growing buffer that a thread reuses for all its answers. */
    static final class Output {

        /** Threads do not keep larger buffers, which no budget would count. */
        private static final int MAX_REUSED_BYTES = 256 * 1024;

        private static final ThreadLocal<Output> OF_THREAD = ThreadLocal.withInitial(Output::new);

        private byte[] bytes = new byte[4096];
        private int length;

        /** Returns the buffer of this thread and discards its previous content. */
        static Output ofThread() {
            Output output = OF_THREAD.get();
            output.length = 0;
            return output;
        }

        byte[] bytes() {
            return bytes;
        }

        int length() {
            return length;
        }

        void put(int value) {
            ensureCapacity(1);
            bytes[length++] = (byte) value;
        }

        void put(byte[] values) {
            put(values, 0, values.length);
        }

        void put(byte[] values, int from, int count) {
            ensureCapacity(count);
            System.arraycopy(values, from, bytes, length, count);
            length += count;
        }

        /** Removes the bytes that were written last. */
        void removeLast(int count) {
            length -= count;
        }

        void ascii(String text) {
            put(text.getBytes(StandardCharsets.ISO_8859_1));
        }

        private void ensureCapacity(int count) {
            if (bytes.length - length < count) {
                bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + count));
                if (bytes.length > MAX_REUSED_BYTES) {
                    OF_THREAD.remove();
                }
            }
        }
    }
}
