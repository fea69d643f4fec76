import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Listens in the place of AWS. Writes its URL to the first file, and a line for each request to the second. */
class AwsStandIn {

    public static void main(String[] files) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            String request = "%s %s %s %s%n"
                    .formatted(
                            exchange.getRequestMethod(),
                            exchange.getRequestURI(),
                            exchange.getRequestHeaders().getFirst("X-Amz-Target"),
                            exchange.getRequestHeaders().getFirst("Authorization"));
            Files.writeString(Path.of(files[1]), request, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        server.start();
        Files.writeString(Path.of(files[0]), "http://127.0.0.1:" + server.getAddress().getPort());
    }
}
