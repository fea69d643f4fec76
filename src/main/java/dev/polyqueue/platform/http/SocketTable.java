package dev.polyqueue.platform.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Linux's list of TCP sockets, which tells who owns the other end of a local connection.
 *
 * @param proc where the {@code proc} file system is mounted
 */
record SocketTable(Path proc) {

    private static final int UID_COLUMN = 7;
    private static final int INODE_COLUMN = 9;
    private static final String ROOT = "0";
    private static final int IPV4_BYTES = 4;
    private static final byte[] IPV4_MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    /**
     * Whether a client belongs to a user other than root and this process's, or has hidden its owner by closing its
     * socket. False if the system does not tell, as for a client in another network namespace.
     */
    boolean isStranger(InetSocketAddress client, InetSocketAddress server) {
        Optional<String[]> peer = socket(client, server);
        if (peer.isPresent()) {
            String uid = peer.get()[UID_COLUMN];
            boolean isClosed = peer.get()[INODE_COLUMN].equals("0"); // Linux then shows root as the owner
            return isClosed || !uid.equals(ROOT) && !uid.equals(ownUid());
        }
        // A reset removes both ends from a list that still has our port
        String port = String.format(Locale.ROOT, ":%04X ", server.getPort());
        return socket(server, client).isEmpty()
                && Stream.of("net/tcp", "net/tcp6")
                        .anyMatch(file -> row(file, line -> line.contains(port)).isPresent());
    }

    private String ownUid() {
        return row("self/status", line -> line.startsWith("Uid:")).orElseThrow()[2]; // the effective one
    }

    /** Java, among others, makes its IPv4 connections with IPv6 sockets. */
    private Optional<String[]> socket(InetSocketAddress local, InetSocketAddress remote) {
        if (local.getAddress().getAddress().length != IPV4_BYTES) {
            return socket("net/tcp6", "", local, remote);
        }
        return socket("net/tcp", "", local, remote).or(() -> socket("net/tcp6", hex(IPV4_MAPPED), local, remote));
    }

    private Optional<String[]> socket(String file, String prefix, InetSocketAddress local, InetSocketAddress remote) {
        String addresses = ": " + prefix + hex(local) + " " + prefix + hex(remote) + " ";
        return row(file, line -> line.contains(addresses));
    }

    /** The columns of the first line that matches; empty if there is none, or no such file. */
    private Optional<String[]> row(String file, Predicate<String> matches) {
        try (Stream<String> lines = Files.lines(proc.resolve(file), StandardCharsets.ISO_8859_1)) {
            return lines.filter(matches).findFirst().map(line -> line.strip().split("\\s+"));
        } catch (NoSuchFileException | AccessDeniedException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hex(InetSocketAddress address) {
        return hex(address.getAddress().getAddress()) + String.format(Locale.ROOT, ":%04X", address.getPort());
    }

    /** Linux prints an address as 32-bit numbers in the machine's byte order. */
    private static String hex(byte[] address) {
        ByteBuffer words = ByteBuffer.wrap(address).order(ByteOrder.nativeOrder());
        StringBuilder text = new StringBuilder();
        while (words.hasRemaining()) {
            text.append(String.format(Locale.ROOT, "%08X", words.getInt()));
        }
        return text.toString();
    }
}
