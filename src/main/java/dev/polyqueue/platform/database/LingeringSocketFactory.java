package dev.polyqueue.platform.database;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/**
 * Creates the JDBC driver's sockets with a linger time of one second. Without it, Java cannot close a TLS socket while
 * another thread is blocked writing to it, so a silent connection could not be aborted. The class is public because the
 * driver instantiates it by name.
 */
public sealed class LingeringSocketFactory extends SocketFactory permits FailoverSocketFactory {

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

    static Socket lingering(Socket socket) throws IOException {
        socket.setSoLinger(true, 1);
        return socket;
    }
}
