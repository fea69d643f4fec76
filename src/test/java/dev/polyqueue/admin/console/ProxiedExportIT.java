package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In HTTP/1.0, a response ends when its connection closes, so a proxy passes a part on as if it were the whole. */
class ProxiedExportIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    /** How many lines of an export arrive, and what arrives of the next. */
    private volatile int arrivingLines = Integer.MAX_VALUE;

    private volatile String rest = "";

    ProxiedExportIT() throws IOException {
        proxy.createContext("/", this::forward);
        proxy.start();
    }

    @AfterEach
    void stop() {
        proxy.stop(0);
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange;
                Socket server = new Socket("localhost", TestServer.shared().port())) {
            String request = "GET " + exchange.getRequestURI() + " HTTP/1.0\r\nHost: localhost\r\n\r\n";
            server.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            String[] response =
                    new String(server.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\r\n\r\n", 2);
            String body = response[1];
            if (response[0].contains("application/x-ndjson")) {
                exchange.getResponseHeaders().add("Content-Type", "application/x-ndjson");
                body = body.lines()
                                .limit(arrivingLines)
                                .map(line -> line + "\n")
                                .collect(Collectors.joining())
                        + rest;
            }
            exchange.sendResponseHeaders(Integer.parseInt(response[0].split(" ", 3)[1]), 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private CommandRun export(int messages) {
        client.createQueue("orders");
        client.sendMany("orders", messages);
        String url = "http://localhost:" + proxy.getAddress().getPort();
        return CommandRun.of("export", "orders", "--url", url, "--account", client.account);
    }

    @ParameterizedTest
    @CsvSource({"0, ''", "5, ''", "5, '{\"api\":\"SQ'"})
    void anExportThatIsCutOffFailsAndSaysSoInTheFile(int lines, String partOfALine) {
        arrivingLines = lines;
        rest = partOfALine;

        CommandRun export = export(10);

        export.expect(1);
        assertThat(export.err()).contains("cut off").doesNotContain("Exported");
        assertThat(export.out().lines()).hasSize(lines + 1).allMatch(line -> line.endsWith("}"));
        assertThat(export.out().lines().toList().getLast()).startsWith("{\"error\":\"This file is incomplete");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aWholeExportHasOnlyMessages(int messages) {
        CommandRun export = export(messages);

        export.expect(0);
        assertThat(export.err()).startsWith("Exported " + messages + " messages");
        assertThat(export.out().lines()).hasSize(messages).allMatch(line -> line.contains("\"body\":"));
    }

    @Test
    void aScriptGetsTheEndMarkOnlyIfItAsks() {
        client.send(client.createQueue("orders"), "a");

        assertThat(client.change("GET", "/orders/export", "").body()).endsWith("}\n");
        assertThat(client.change("GET", "/orders/export?endMark=true", "").body())
                .endsWith("}\n\n");
    }
}
