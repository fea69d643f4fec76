package dev.polyqueue.security.login;

/** A user of the keys file, as the entry was when the password was checked. */
record FileUser(UserEntry entry) implements UserDetails {

    /** False if the entry has been removed, or has another password or role. */
    boolean isStillIn(Users users) {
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
