package dev.polyqueue.command;

import dev.polyqueue.platform.push.HttpAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.springframework.util.StringUtils;

/**
 * A server's URL, with its login taken out.
 *
 * @param address may be printed
 */
record ServerUrl(URI address, Optional<String> user, Optional<String> password) {

    /** An invalid URL is not repeated, because it may contain a password. */
    static ServerUrl parse(String text) {
        HttpAddress parsed = HttpAddress.of(text.replaceFirst("/+$", ""))
                .filter(found -> found.url().getRawQuery() == null
                        && found.url().getRawFragment() == null
                        && !found.url().getRawPath().contains("@")) // the rest of a password with a slash
                .orElseThrow(() -> new CommandException("The server's URL must be like https://queues.example.com."
                        + " A login in POLYQUEUE_URL must be percent-encoded"));
        String authority = parsed.url().getRawAuthority();
        String[] login =
                authority.substring(0, Math.max(0, authority.indexOf('@'))).split(":", 2);
        return new ServerUrl(
                URI.create(parsed.origin() + parsed.url().getRawPath()),
                decode(login[0]),
                decode(login.length > 1 ? login[1] : ""));
    }

    private static Optional<String> decode(String part) {
        return Optional.of(StringUtils.uriDecode(part, StandardCharsets.UTF_8)).filter(text -> !text.isEmpty());
    }

    boolean hasLogin() {
        return user.isPresent() || password.isPresent();
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
