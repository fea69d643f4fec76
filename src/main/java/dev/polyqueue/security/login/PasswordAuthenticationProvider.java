package dev.polyqueue.security.login;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.security.keys.UserDirectory;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.authentication.dao.DaoAuthenticationProvider;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.token.Sha512DigestUtils;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.security.crypto.keygen.KeyGenerators;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.authentication.WebAuthenticationDetails;

/**
 * Checks the passwords of the users in the keys file, and throttles guessing. Programs send their password with every
 * request, so a correct one is cached for a few minutes instead of being hashed again.
 */
final class PasswordAuthenticationProvider implements AuthenticationProvider {

    static final int FAILURES_PER_ADDRESS = 20;

    /** Higher than the limit per address, so that a single address cannot lock a user out. */
    static final int FAILURES_PER_NAME = 60;

    private final UserDirectory users;
    private final DaoAuthenticationProvider hashes;
    private final Bulkhead hashing;
    private final FailureLimit addresses;
    private final FailureLimit names;
    private final String salt = KeyGenerators.string().generateKey();
    private final Cache<String, FileUser> verified = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(1_000)
            .expireAfterAccess(Duration.ofMinutes(10))
            .build();

    PasswordAuthenticationProvider(UserDirectory users, PasswordEncoder encoder, Bulkhead hashing, TimeMeter time) {
        this.users = users;
        this.hashes = new DaoAuthenticationProvider(name ->
                users.find(name).map(FileUser::new).orElseThrow(() -> new UsernameNotFoundException("No such user")));
        this.hashes.setPasswordEncoder(encoder);
        this.hashing = hashing;
        this.addresses = new FailureLimit(FAILURES_PER_ADDRESS, time);
        this.names = new FailureLimit(FAILURES_PER_NAME, time);
    }

    @Override
    public boolean supports(Class<?> authentication) {
        return UsernamePasswordAuthenticationToken.class.isAssignableFrom(authentication);
    }

    /**
     * A throttled address is refused even with a cached password, and a password is cached only for the address that
     * sent it. Otherwise, an attacker could test unlimited guesses against the cache.
     */
    @Override
    public Authentication authenticate(Authentication login) {
        String address = login.getDetails() instanceof WebAuthenticationDetails web ? web.getRemoteAddress() : "";
        String fingerprint = Sha512DigestUtils.shaHex(
                String.join("\0", salt, address, login.getName(), String.valueOf(login.getCredentials())));
        FileUser user = addresses.attempt(
                address,
                () -> remembered(fingerprint)
                        .orElseGet(() -> names.attempt(login.getName(), () -> verify(login, fingerprint))));
        return UsernamePasswordAuthenticationToken.authenticated(user, null, user.getAuthorities());
    }

    private Optional<FileUser> remembered(String fingerprint) {
        return Optional.ofNullable(verified.getIfPresent(fingerprint)).filter(user -> user.isStillIn(users));
    }

    /** Checks the cache again, because a concurrent request may have verified the same password during the wait. */
    private FileUser verify(Authentication login, String fingerprint) {
        return hashing.run(() -> remembered(fingerprint).orElseGet(() -> {
            FileUser user =
                    (FileUser) Objects.requireNonNull(hashes.authenticate(login).getPrincipal());
            verified.put(fingerprint, user);
            return user;
        }));
    }
}
