package dev.polyqueue.platform.settings;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The setting {@code polyqueue.console}.
 *
 * @param console the mode of the web console: {@code on}, {@code off} or {@code read-only}. If a keys file, a key or
 *     OpenID Connect is configured, the console requires a login. {@code read-only} also applies to the test tools
 */
@ConfigurationProperties("polyqueue")
public record ConsoleSettings(@DefaultValue("on") Mode console) {

    /** The console's base path. */
    public static final String PAGE = "/console/";

    /** Whether there is a console, and what it may do. */
    public enum Mode {
        ON,
        READ_ONLY,
        OFF
    }

    public boolean isOn() {
        return console != Mode.OFF;
    }

    /** Whether the console refuses all changes, even by operators. */
    public boolean isReadOnly() {
        return console == Mode.READ_ONLY;
    }
}
