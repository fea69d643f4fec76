package dev.polyqueue.security.keys;

import dev.polyqueue.platform.settings.BadSetting;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The setting {@code polyqueue.keys-file}.
 *
 * @param keysFile a YAML file with the keys of callers, and what they may do. Requests to the APIs that it names must be signed.
 *     Changes to it apply within seconds
 */
@ConfigurationProperties(KeysSettings.PREFIX)
record KeysSettings(@Nullable String keysFile) {

    static final String PREFIX = "polyqueue";

    KeysSettings {
        keysFile = keysFile == null || keysFile.isBlank() ? null : keysFile.strip();
    }

    static KeysSettings of(Environment environment) {
        return Binder.get(environment).bindOrCreate(PREFIX, KeysSettings.class);
    }

    static BadSetting bad(String reason) {
        return new BadSetting("polyqueue.keys-file " + reason);
    }
}
