package dev.polyqueue.platform.settings;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates settings that hold the server's public URL, at which clients reach it through a proxy or by DNS name. */
public final class PublicUrl {

    /**
     * A pattern is used because {@link java.net.URI} finds no host in names with an underscore, such as container
     * names.
     */
    private static final Pattern URL = Pattern.compile(
            "https?://([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:\\d{1,5})?(/[A-Za-z0-9._~!$&'()*+,;=:@%/-]*)?");

    private PublicUrl() {}

    /**
     * Checks a URL.
     *
     * @param setting the name of the setting, for the message
     * @param url the value of the setting; null if not set
     * @return the URL without a trailing slash; null if not set
     * @throws InvalidSettingException if the value is not an HTTP or HTTPS URL, or has a query or a fragment
     */
    public static @Nullable String of(String setting, @Nullable String url) {
        if (url == null) {
            return null;
        }
        if (!URL.matcher(url).matches()) {
            throw new InvalidSettingException(
                    setting + " must be a URL such as https://host/path, but is \"" + url + "\"");
        }
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }
}
