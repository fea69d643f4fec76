package dev.polyqueue.platform.web;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Just enough HTTP/2 with prior knowledge to misbehave in ways that no client library allows. */
final class Http2Connection implements AutoCloseable {

    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;

    private final Socket socket;
    private int stream = -1;

    /** @param window how many bytes of each response's body the server may send */
    Http2Connection(int port, int window) throws IOException {
        socket = new Socket("localhost", port);
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        frame(
                SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6).putShort((short) 4).putInt(window).array());
    }

    /** Sends a GET with a path of less than 127 bytes, and returns its stream. */
    int get(String path) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        block.writeBytes(new byte[] {(byte) 0x82, (byte) 0x86, 1, 1, 'x', 4, (byte) path.length()});
        block.writeBytes(path.getBytes(StandardCharsets.US_ASCII));
        stream += 2;
        frame(HEADERS, 5, stream, block.toByteArray());
        return stream;
    }

    void reset(int id) throws IOException {
        frame(RST_STREAM, 0, id, new byte[] {0, 0, 0, 8});
    }

    /** Returns the type of the next frame that belongs to a stream. */
    int nextFrame() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true) {
            int lengthAndType = in.readInt();
            in.readByte();
            int id = in.readInt();
            in.skipNBytes(lengthAndType >>> 8);
            if (id != 0) {
                return lengthAndType & 0xff;
            }
        }
    }

    private void frame(int type, int flags, int id, byte[] payload) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(9 + payload.length)
                        .putInt(payload.length << 8 | type)
                        .put((byte) flags)
                        .putInt(id)
                        .put(payload)
                        .array());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
