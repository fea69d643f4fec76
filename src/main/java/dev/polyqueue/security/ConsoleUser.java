package dev.polyqueue.security;

import dev.polyqueue.security.keys.Role;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * Who uses the console or its API.
 *
 * @param name null on an open server, where everybody is an operator
 */
public record ConsoleUser(@Nullable String name, Role role) {

    public static ConsoleUser of(HttpServletRequest request) {
        String name = request.getRemoteUser();
        return new ConsoleUser(
                name, name == null || request.isUserInRole(Role.OPERATOR.name()) ? Role.OPERATOR : Role.VIEWER);
    }

    /** Viewers have their own turns, memory and disk space, so that their work never ends or blocks an operator's. */
    public boolean isViewer() {
        return role == Role.VIEWER;
    }

    /** Includes the role, because the keys file and an identity provider may give one name to different people. */
    public String id() {
        return name == null ? role.toString() : role + " " + name;
    }
}
