package dev.polyqueue.security.keys;

import dev.polyqueue.platform.settings.InvalidSettingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * An access key as configured in the settings.
 *
 * @param id an access key ID. If you set any keys, every request must be signed with one of them
 * @param secret the access key's secret
 */
public record KeySetting(@Nullable String id, @Nullable String secret) {

    /**
     * Reads the access keys of an API.
     *
     * @param list the name of the list setting
     * @param secret converts the configured secret to the form that verifies signatures
     * @throws InvalidSettingException if an entry is incomplete or a duplicate; the message names the setting
     */
    public static <S> Map<String, Key<S>> read(String list, List<KeySetting> settings, Function<String, S> secret) {
        Map<String, Key<S>> keys = new HashMap<>();
        for (int i = 0; i < settings.size(); i++) {
            KeySetting setting = settings.get(i);
            String name = list + "[" + i + "]";
            if (setting.id == null || setting.id.isBlank()) {
                throw new InvalidSettingException(
                        name + ".id is missing. Set it to the access key ID that clients use");
            }
            if (setting.secret == null || setting.secret.isBlank()) {
                throw new InvalidSettingException(
                        name + ".secret is missing. Set it to the secret for the access key " + setting.id);
            }
            if (keys.put(setting.id, Key.unrestricted(setting.id, secret.apply(setting.secret))) != null) {
                throw new InvalidSettingException(name + ".id duplicates another key's ID: " + setting.id);
            }
        }
        return keys;
    }

    /**
     * Returns a secret without the line break that a YAML block adds.
     *
     * @throws InvalidSettingException if the text is blank, or no client could have it
     */
    public static String checkSecret(String what, String text) {
        if (text.isBlank()) {
            throw new InvalidSettingException(what + " must not be empty");
        }
        if (text.indexOf('\0') >= 0) {
            throw new InvalidSettingException(
                    what + " has a null character. If it is UTF-16 without a byte order mark, save it as UTF-8");
        }
        return StringUtils.stripEnd(text, "\r\n");
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return "KeySetting[id=" + id + "]";
    }
}
