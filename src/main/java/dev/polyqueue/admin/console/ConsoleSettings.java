package dev.polyqueue.admin.console;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the web console.
 *
 * @param console whether there is a web console, {@code on}, {@code off} or {@code read-only}. If requests to an API must be signed,
 *     there is none without a password
 * @param consolePassword the password that the console asks for. Any user name will do
 */
@ConfigurationProperties("polyqueue")
record ConsoleSettings(
        @DefaultValue("on") Mode console, @Nullable String consolePassword) {

    enum Mode {
        ON,
        READ_ONLY,
        OFF
    }
}
