package dev.polyqueue.security.login;

import dev.polyqueue.security.keys.Role;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.authority.mapping.GrantedAuthoritiesMapper;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.oidc.user.OidcUserAuthority;
import org.springframework.security.oauth2.core.user.OAuth2UserAuthority;

/** Maps an OpenID claim to the user's role, and refuses the login if the claim contains no known role. */
final class ClaimAuthoritiesMapper implements GrantedAuthoritiesMapper {

    static final String NO_ROLE = "no_role";

    private final OidcSettings settings;

    ClaimAuthoritiesMapper(OidcSettings settings) {
        this.settings = settings;
    }

    @Override
    public List<GrantedAuthority> mapAuthorities(Collection<? extends GrantedAuthority> authorities) {
        Set<@Nullable Object> values = new HashSet<>();
        boolean isPresent = false;
        String sources = "user_info"; // all that a plain OAuth 2 login has
        for (GrantedAuthority authority : authorities) {
            if (authority instanceof OidcUserAuthority user) {
                sources = user.getUserInfo() == null ? "id_token" : "id_token,user_info";
            }
            if (authority instanceof OAuth2UserAuthority user) {
                Object claim = claim(user.getAttributes(), settings.rolesClaim());
                isPresent |= claim != null;
                values.addAll(claim instanceof Collection<?> list ? list : Collections.singleton(claim));
            }
        }
        if (values.contains(settings.operatorRole())) {
            return AuthorityUtils.createAuthorityList(Role.OPERATOR.authority());
        }
        if (values.contains(settings.viewerRole())) {
            return AuthorityUtils.createAuthorityList(Role.VIEWER.authority());
        }
        if (!isPresent) {
            throw new MissingClaimException("missing_claim=" + settings.rolesClaim() + " looked_in=" + sources);
        }
        throw new OAuth2AuthenticationException(
                new OAuth2Error(NO_ROLE),
                "The claim " + settings.rolesClaim() + " contains neither " + settings.operatorRole() + " nor "
                        + settings.viewerRole());
    }

    /**
     * Looks up a claim by dotted path. The whole name is tried first, because some providers use URLs as claim names.
     */
    private static @Nullable Object claim(Map<?, ?> claims, String name) {
        int dot = name.indexOf('.');
        if (claims.containsKey(name) || dot < 0) {
            return claims.get(name);
        }
        return claims.get(name.substring(0, dot)) instanceof Map<?, ?> nested
                ? claim(nested, name.substring(dot + 1))
                : null;
    }

    /** Its message goes into the audit log. An OAuth 2 error's description must not, because the browser can set it. */
    static final class MissingClaimException extends OAuth2AuthenticationException {

        private MissingClaimException(String message) {
            super(new OAuth2Error(NO_ROLE), message);
        }
    }
}
