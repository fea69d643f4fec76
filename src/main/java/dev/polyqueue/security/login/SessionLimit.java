package dev.polyqueue.security.login;

import dev.polyqueue.platform.settings.ConditionalOnConsole;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Bounds the memory that sessions take. Only a login creates one, and ends the oldest if there are too many. Spring's own limit
 * merely marks such a session, which stays in memory until it times out.
 */
@Component
@ConditionalOnSecured
@ConditionalOnConsole
final class SessionLimit implements HttpSessionListener {

    static final int PER_USER = 20;
    static final int TOTAL = 2_000;

    /** The names of the users, oldest session first. */
    private final Map<HttpSession, String> sessions = new LinkedHashMap<>();

    void loggedIn(String user, HttpSession session) {
        add(user, session).ifPresent(SessionLimit::end);
    }

    /** Returns the session that is one too many. It is ended outside the lock, because the container then calls back with its own. */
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
                ? own.get(0)
                : sessions.keySet().iterator().next();
        sessions.remove(oldest);
        return Optional.of(oldest);
    }

    static void end(HttpSession session) {
        try {
            session.invalidate();
        } catch (IllegalStateException ended) {
            // by another request, or by its timeout
        }
    }

    @Override
    public synchronized void sessionDestroyed(HttpSessionEvent event) {
        sessions.remove(event.getSession());
    }
}
