package dev.polyqueue.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.PolyqueueApplication;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A command that has run in this process, which suits those that need no Spring. */
public record CommandRun(int status, String out, String err) {

    public static CommandRun of(Object... arguments) {
        return of(Map.of(), null, arguments);
    }

    /** @param person answers each question; null if there is no terminal */
    public static CommandRun of(
            Map<String, String> variables, @Nullable UnaryOperator<String> person, Object... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintWriter(out),
                new PrintWriter(err),
                data,
                () -> person != null,
                new Interruption(),
                variables,
                person == null ? null : person::apply,
                question -> person == null ? null : person.apply(question));
        int status = Commands.run(
                PolyqueueApplication.class,
                Stream.of(arguments).map(Object::toString).toList(),
                terminal);
        return new CommandRun(status, out + data.toString(StandardCharsets.UTF_8), err.toString());
    }

    /** Checks the exit status, and returns all output. */
    public String expect(int expected) {
        assertThat(status).as(out + err).isEqualTo(expected);
        return out + err;
    }
}
