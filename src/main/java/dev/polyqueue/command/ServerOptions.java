package dev.polyqueue.command;

import dev.polyqueue.platform.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** The options of every command that calls a running server. None takes a password, which others could read there. */
final class ServerOptions {

    private static final String DEFAULT_URL = "http://localhost:9324";

    @Option(
            names = "--url",
            paramLabel = "<url>",
            description = "The server. Default: POLYQUEUE_URL, or " + DEFAULT_URL)
    @Nullable
    String url;

    @Option(
            names = "--user",
            paramLabel = "<name>",
            description = "The user to log in as. Default: the login in POLYQUEUE_URL, or POLYQUEUE_USER")
    @Nullable
    String user;

    @Option(
            names = "--password-file",
            paramLabel = "<file>",
            description = "A file with the user's password. Default: POLYQUEUE_PASSWORD_FILE, POLYQUEUE_PASSWORD, or"
                    + " a prompt")
    @Nullable
    String passwordFile;

    @Option(
            names = "--ca-file",
            paramLabel = "<file>",
            description = "A PEM file with the only certificates to trust. Default: POLYQUEUE_CA_FILE, or those that"
                    + " Java trusts")
    @Nullable
    String caFile;

    @Option(names = "--json", description = "Print the result as JSON")
    boolean json;

    private final Terminal terminal;

    ServerOptions(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Asks for the password if necessary, but sends nothing yet. */
    ServerClient connect() {
        ServerUrl server = ServerUrl.parse(orVariable(url, "POLYQUEUE_URL").orElse(DEFAULT_URL));
        if (url != null && server.hasLogin()) {
            throw new CommandException(
                    "--url must not contain a login, which others could read there. Put it in POLYQUEUE_URL");
        }
        SSLSocketFactory sockets =
                orVariable(caFile, "POLYQUEUE_CA_FILE").map(CaFile::sockets).orElse(null);
        Optional<String> userName =
                Optional.ofNullable(user).or(server::user).or(() -> terminal.variable("POLYQUEUE_USER"));
        if (userName.filter(name -> name.contains(":")).isPresent()) { // not repeated, because a password may follow
            throw new CommandException(
                    "The user name must not contain a colon. For the password, set POLYQUEUE_PASSWORD, or use --password-file");
        }
        return new ServerClient(
                server.address(),
                userName.map(name -> name + ":" + password(name, server))
                        .map(login ->
                                "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                        .orElse(null),
                sockets);
    }

    /** Prints the result for {@code --json}. It is ASCII, so that no text in it can control the terminal. */
    void printJson(Object result) {
        terminal.print(JsonMapper.shared()
                .writer()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsString(result));
    }

    /** The options that make another command call the same server in the same way. */
    List<String> given() {
        List<String> given = new ArrayList<>();
        Optional.ofNullable(url).ifPresent(value -> given.addAll(List.of("--url", value)));
        Optional.ofNullable(user).ifPresent(value -> given.addAll(List.of("--user", value)));
        Optional.ofNullable(passwordFile).ifPresent(value -> given.addAll(List.of("--password-file", value)));
        Optional.ofNullable(caFile).ifPresent(value -> given.addAll(List.of("--ca-file", value)));
        return given;
    }

    /** Prints a line for people, which {@code --json} moves out of the result. */
    void say(String line) {
        if (json) {
            terminal.error(line);
        } else {
            terminal.print(line);
        }
    }

    private Optional<String> orVariable(@Nullable String option, String variable) {
        return Optional.ofNullable(option).or(() -> terminal.variable(variable));
    }

    /** The URL's password is only for the URL's user. */
    private String password(String name, ServerUrl server) {
        return Optional.ofNullable(passwordFile)
                .map(ServerOptions::readPassword)
                .or(() -> server.user().filter(name::equals).flatMap(_ -> server.password()))
                .or(() -> terminal.variable("POLYQUEUE_PASSWORD_FILE").map(ServerOptions::readPassword))
                .or(() -> terminal.variable("POLYQUEUE_PASSWORD"))
                .or(() -> terminal.password("Password for " + name + ": "))
                .orElseThrow(() -> new CommandException(
                        "There is no password for " + name + ". Set POLYQUEUE_PASSWORD, or use --password-file"));
    }

    private static String readPassword(String file) {
        try {
            return TextFile.read(Path.of(file)).replaceFirst("[\r\n]+\\z", "");
        } catch (IOException | InvalidPathException unreadable) {
            throw new CommandException("Cannot read the password from " + file, unreadable);
        }
    }
}
