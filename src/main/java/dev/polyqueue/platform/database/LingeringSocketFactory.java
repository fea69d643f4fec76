package dev.polyqueue.platform.database;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/**
 * Makes the driver's sockets, such that closing one waits for a second at most. Otherwise, Java would not close a TLS socket while
 * another thread is stuck writing to it, and a silent connection could not be aborted. Public, because the driver creates it by name.
 */
public final class LingeringSocketFactory extends SocketFactory {

    @Override
    public Socket createSocket() throws IOException {
        return lingering(new Socket());
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return lingering(new Socket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return lingering(new Socket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return lingering(new Socket(host, port, localHost, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return lingering(new Socket(host, port, localHost, localPort));
    }

    private static Socket lingering(Socket socket) throws IOException {
        socket.setSoLinger(true, 1);
        return socket;
    }
}
