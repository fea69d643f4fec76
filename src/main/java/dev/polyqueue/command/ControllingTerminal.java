package dev.polyqueue.command;

import java.io.BufferedReader;
import java.io.File;
import java.io.FileReader;
import java.io.FileWriter;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/** Asks on the terminal itself, as {@code ssh} does. Java has no console while input or output is redirected. */
final class ControllingTerminal {

    private static final File DEVICE = new File("/dev/tty");

    private ControllingTerminal() {}

    /** Returns null at the end of the input, or if there is no terminal, as under cron or on Windows. */
    static @Nullable String readPassword(String question, Interruption interruption) {
        Charset charset = Charset.forName(System.getProperty("native.encoding"), Charset.defaultCharset());
        try (BufferedReader in = new BufferedReader(new FileReader(DEVICE, charset));
                Writer out = new FileWriter(DEVICE, charset)) {
            interruption.cleanUpWith(() -> stty("echo"));
            try {
                if (!stty("-echo")) {
                    return null;
                }
                out.append(question).flush();
                String password = in.readLine();
                out.append('\n');
                return password;
            } finally {
                stty("echo");
                interruption.cleanUpWith(null);
            }
        } catch (IOException _) {
            return null;
        }
    }

    /** Returns whether the terminal has taken the setting. */
    private static boolean stty(String setting) {
        try {
            return new ProcessBuilder("stty", setting)
                            .redirectInput(DEVICE)
                            .redirectError(Redirect.INHERIT)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
