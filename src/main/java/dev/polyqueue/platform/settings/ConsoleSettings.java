package dev.polyqueue.platform.settings;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The setting {@code polyqueue.console}.
 *
 * @param console whether there is a web console, {@code on}, {@code off} or {@code read-only}. If a keys file, a key or OpenID
 *     Connect is configured, it asks for a login. {@code read-only} also applies to the test tools
 */
@ConfigurationProperties("polyqueue")
public record ConsoleSettings(@DefaultValue("on") Mode console) {

    /** Where the console's pages are. */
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

    /** Whether nobody may change anything with it, not even operators. */
    public boolean isReadOnly() {
        return console == Mode.READ_ONLY;
    }
}
