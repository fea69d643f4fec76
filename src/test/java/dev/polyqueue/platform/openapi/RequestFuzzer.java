package dev.polyqueue.platform.openapi;

import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends randomly changed examples of all APIs to a server, from many clients at once: {@code scripts/fuzz.sh}. Some
 * clients send signed examples to a second server, which knows the keys.
 *
 * <p>Jazzer is too slow for this: it sent 40 requests per second with coverage and 1,400 without, against 4,000 here.
 */
public final class RequestFuzzer {

    private static final int CLIENTS = 64;
    private static final int CLIENTS_PER_SIGNING_CLIENT = 8;
    /** Requests delete queues, and signatures expire, so both are made anew after so many requests of a client. */
    private static final int REQUESTS_PER_RENEWAL = 10_000;

    private static final int MAX_CHANGES = 5;
    private static final int MAX_LENGTH = 20_000;
    private static final int MAX_BUGS = 20;

    private static final List<String> HOSTILE = List.of(
            "\0",
            "%00",
            "&#0;",
            "\\u0000",
            "\\ud800",
            "\u00ed\u00a0\u0080",
            "\u00ff",
            "'",
            "\"",
            "\\",
            "<",
            "]]>",
            "<!--",
            "%",
            "%zz",
            "+",
            "&",
            ";",
            ":",
            ",",
            "{",
            "[",
            "}",
            "]",
            "{}",
            "[]",
            "null",
            "true",
            "-1",
            "0",
            "2147483648",
            "9223372036854775808",
            "1e999",
            "NaN",
            "0x1",
            "../",
            "\r",
            "\n",
            "\r\n\r\n",
            " ",
            "\t",
            "*",
            "(",
            ")",
            "--",
            "$1",
            "${x}",
            "#{x}",
            "arn:aws:sqs:",
            "arn:aws:sns:",
            "a".repeat(300),
            "[".repeat(2_000),
            "<a>".repeat(500),
            "(".repeat(500));

    private final Random random;
    private List<String> examples;

    private RequestFuzzer(long seed, List<String> examples) {
        this.random = new Random(seed);
        this.examples = examples;
    }

    /** @param args the number of requests, and optionally the seed of the first client */
    public static void main(String[] args) throws InterruptedException {
        long requests = Long.parseLong(args[0]);
        long seed = args.length > 1 ? Long.parseLong(args[1]) : System.nanoTime();
        TestServer server = TestServer.start();
        TestServer serverWithKeys = TestServer.start(SignedExamples.KEYS);
        List<String> examples = FuzzClient.examples(ApiDocument.values());
        AtomicLong sent = new AtomicLong();
        AtomicLong bugs = new AtomicLong();
        List<Thread> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            boolean signs = i % CLIENTS_PER_SIGNING_CLIENT == 0;
            RequestFuzzer fuzzer = new RequestFuzzer(seed + i, signs ? SignedExamples.create() : examples);
            FuzzClient client = new FuzzClient(signs ? serverWithKeys : server);
            Thread thread = new Thread(() -> {
                for (int own = 1; bugs.get() < MAX_BUGS && sent.incrementAndGet() <= requests; own++) {
                    if (own % REQUESTS_PER_RENEWAL == 0) {
                        if (signs) {
                            fuzzer.examples = SignedExamples.create();
                        } else {
                            client.createQueues();
                        }
                    }
                    String request = fuzzer.next();
                    try {
                        client.send(request);
                    } catch (AssertionError bug) {
                        keep(request, bug, bugs.incrementAndGet());
                    }
                }
            });
            thread.start();
            clients.add(thread);
        }
        for (Thread client : clients) {
            while (client.isAlive()) {
                report(sent.get(), bugs.get());
                client.join(30_000);
            }
        }
        report(Math.min(requests, sent.get()), bugs.get());
        System.exit(bugs.get() == 0 ? 0 : 1);
    }

    private static void report(long sent, long bugs) {
        System.gc();
        Runtime memory = Runtime.getRuntime();
        System.out.printf(
                "%,d requests, %d bugs, %d MB of memory in use%n",
                sent, bugs, (memory.totalMemory() - memory.freeMemory()) >> 20);
    }

    private static void keep(String request, AssertionError bug, long number) {
        System.out.println(bug.getMessage());
        try {
            Files.writeString(
                    Files.createDirectories(Path.of("target", "fuzz")).resolve("bug-" + number),
                    request,
                    StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String next() {
        StringBuilder request = new StringBuilder(any(examples));
        for (int i = random.nextInt(MAX_CHANGES); i >= 0 && !request.isEmpty(); i--) {
            change(request);
        }
        request.setLength(Math.min(request.length(), MAX_LENGTH));
        return request.toString();
    }

    private void change(StringBuilder request) {
        int start = random.nextInt(request.length());
        int end = Math.min(request.length(), start + 1 + random.nextInt(20));
        switch (random.nextInt(6)) {
            case 0 -> request.setCharAt(start, (char) random.nextInt(256));
            case 1 -> request.delete(start, end);
            case 2 -> request.insert(start, request.substring(start, end));
            case 3 -> request.insert(start, any(HOSTILE));
            case 4 -> request.replace(start, end, any(HOSTILE));
            default -> {
                String other = any(examples);
                int from = random.nextInt(other.length());
                request.insert(start, other, from, Math.min(other.length(), from + 1 + random.nextInt(100)));
            }
        }
    }

    private String any(List<String> texts) {
        return texts.get(random.nextInt(texts.size()));
    }
}
