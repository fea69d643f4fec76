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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command's surroundings.
 *
 * @param data standard output for a file's bytes. Unlike {@code out}, it throws on a full disk
 * @param isErrWatched whether {@code err} is a terminal, which it can be while {@code out} is a file
 * @param variables the environment variables
 * @param person null if no person is there to answer, as in a pipe or in CI
 * @param passwordPrompt hides the answer, and also works while {@code out} is a file
 */
record Terminal(
        PrintWriter out,
        PrintWriter err,
        OutputStream data,
        BooleanSupplier isErrWatched,
        Interruption interruption,
        Map<String, String> variables,
        @Nullable Person person,
        Person passwordPrompt) {

    /** What Java puts in place of bytes that are not valid in the locale's encoding. */
    private static final char UNDECODED = '\uFFFD';

    /** Answers questions. */
    @FunctionalInterface
    interface Person {

        /** Returns null if there is no more input. */
        @Nullable
        String answer(String question);
    }

    static Terminal ofProcess() {
        Console console = System.console();
        PrintWriter err = new PrintWriter(System.err, true, System.err.charset());
        Interruption interruption = Interruption.ofProcess(err);
        return new Terminal(
                new PrintWriter(System.out, true, System.out.charset()),
                err,
                new FileOutputStream(FileDescriptor.out),
                StandardError::isTerminal,
                interruption,
                System.getenv(),
                console == null ? null : question -> console.readLine("%s", question),
                question -> console == null
                        ? ControllingTerminal.readPassword(question, interruption)
                        : readPassword(console, question));
    }

    private static @Nullable String readPassword(Console console, String question) {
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
        String answer = person.answer(question + " [y/N] ");
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new CommandException("Nothing was changed.");
        }
    }

    /** Where progress is shown, which only a person wants to see. */
    PrintWriter progress() {
        return person == null ? new PrintWriter(Writer.nullWriter()) : out;
    }

    /**
     * A variable's value, unless it is unset or empty.
     *
     * @throws CommandException if Java could not decode it
     */
    Optional<String> variable(String name) {
        return rawVariable(name).map(value -> requireDecoded(name, value));
    }

    /**
     * Asks for a password. Empty if nobody answers.
     *
     * @throws CommandException if Java could not decode it
     */
    Optional<String> password(String question) {
        return Optional.ofNullable(passwordPrompt.answer(question))
                .map(answer -> requireDecoded("The password", answer));
    }

    /**
     * Returns the text, which the system has given to Java as bytes.
     *
     * @param what names it in the error, which leaves the text out because it may be a password
     * @throws CommandException if Java could not decode it, as without {@code LANG}
     */
    String requireDecoded(String what, String text) {
        if (text.indexOf(UNDECODED) < 0) {
            return text;
        }
        String locale = Stream.of("LC_ALL", "LC_CTYPE", "LANG")
                .flatMap(name -> rawVariable(name).stream())
                .findFirst()
                .orElse("C");
        throw new CommandException(what + " has characters that Java cannot decode in the locale " + locale + " ("
                + System.getProperty("native.encoding") + "). Set LC_ALL to an installed locale with their encoding,"
                + " such as C.UTF-8");
    }

    private Optional<String> rawVariable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }
}
