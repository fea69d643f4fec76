package dev.polyqueue.security.login;

import dev.polyqueue.security.keys.UserDirectory;
import dev.polyqueue.security.keys.UserEntry;
import java.util.List;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.userdetails.UserDetails;

/** A snapshot of a keys file user, taken when the password was checked. */
record FileUser(UserEntry entry) implements UserDetails {

    /** False if the entry has been removed, or its password or role has changed. */
    boolean isStillIn(UserDirectory users) {
        return users.find(entry.name()).filter(entry::equals).isPresent();
    }

    @Override
    public String getUsername() {
        return entry.name();
    }

    @Override
    public String getPassword() {
        return entry.passwordHash();
    }

    @Override
    public List<GrantedAuthority> getAuthorities() {
        return AuthorityUtils.createAuthorityList(entry.role().authority());
    }
}
