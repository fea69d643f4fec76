package dev.polyqueue.security.login;

import dev.polyqueue.platform.settings.ConditionalOnConsole;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.springframework.stereotype.Component;

/**
 * Limits the number of sessions, and so their memory. Only a login creates a session, and it invalidates the oldest one
 * if there are too many. Spring's own limit merely marks such a session, which stays in memory until it times out.
 *
 * <p>Sessions stay in memory so that users can log in to the console while the database is down.
 */
@Component
@ConditionalOnSecured
@ConditionalOnConsole
final class SessionLimit implements HttpSessionListener {

    static final int PER_USER = 20;
    static final int TOTAL = 2_000;

    /** The user name of each session, oldest session first. */
    private final SequencedMap<HttpSession, String> sessions = new LinkedHashMap<>();

    void loggedIn(String user, HttpSession session) {
        add(user, session).ifPresent(SessionLimit::end);
    }

    /**
     * Adds a session and returns the one to evict, if any. The caller invalidates it outside this lock, because the
     * container calls back while holding its own lock.
     */
    private synchronized Optional<HttpSession> add(String user, HttpSession session) {
        sessions.remove(session);
        sessions.put(session, user);
        List<HttpSession> own = sessions.entrySet().stream()
                .filter(entry -> entry.getValue().equals(user))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() <= PER_USER && sessions.size() <= TOTAL) {
            return Optional.empty();
        }
        HttpSession oldest = own.size() > PER_USER
                ? own.getFirst()
                : sessions.sequencedKeySet().getFirst();
        sessions.remove(oldest);
        return Optional.of(oldest);
    }

    static void end(HttpSession session) {
        try {
            session.invalidate();
        } catch (IllegalStateException _) {
            // already ended by another request or by its timeout
        }
    }

    @Override
    public synchronized void sessionDestroyed(HttpSessionEvent event) {
        sessions.remove(event.getSession());
    }
}
