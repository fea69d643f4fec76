package dev.polyqueue.command;

import dev.polyqueue.platform.log.PrintableText;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A command's surroundings.
 *
 * @param data standard output for a file's bytes. Unlike {@code out}, it throws on a full disk
 * @param isErrWatched whether {@code err} is a terminal, which it can be while {@code out} is a file
 * @param variables the environment variables
 * @param person null if no person is there to answer, as in a pipe or in CI
 */
record Terminal(
        PrintWriter out,
        PrintWriter err,
        OutputStream data,
        BooleanSupplier isErrWatched,
        Interruption interruption,
        Map<String, String> variables,
        @Nullable Person person) {

    /** Answers questions. */
    @FunctionalInterface
    interface Person {

        /** Returns null at the end of the input. */
        @Nullable
        String answer(String question, boolean isSecret);
    }

    static Terminal ofProcess() {
        Console console = System.console();
        PrintWriter err = new PrintWriter(System.err, true, System.err.charset());
        return new Terminal(
                new PrintWriter(System.out, true, System.out.charset()),
                err,
                new FileOutputStream(FileDescriptor.out),
                StandardError::isTerminal,
                Interruption.ofProcess(err),
                System.getenv(),
                console == null ? null : (question, isSecret) -> ask(console, question, isSecret));
    }

    private static @Nullable String ask(Console console, String question, boolean isSecret) {
        if (!isSecret) {
            return console.readLine("%s", question);
        }
        char[] secret = console.readPassword("%s", question);
        return secret == null ? null : new String(secret);
    }

    /** Prints a line of the result. Its text cannot control the terminal. */
    void print(String line) {
        out.println(PrintableText.escape(line));
    }

    /** Like {@link #print}, for an error or a warning. */
    void error(String line) {
        err.println(PrintableText.escape(line));
    }

    /**
     * Asks before a change, for a command that has the option {@code --yes}.
     *
     * @throws CommandException unless a person agrees
     */
    void confirm(String question) {
        if (person == null) {
            throw new CommandException("Nothing was changed. There is no terminal to ask on, so add --yes.");
        }
        String answer = person.answer(question + " [y/N] ", false);
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new CommandException("Nothing was changed.");
        }
    }

    /** Where progress is shown, which only a person wants to see. */
    PrintWriter progress() {
        return person == null ? new PrintWriter(Writer.nullWriter()) : out;
    }

    /** A variable's value, unless it is unset or empty. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }
}
