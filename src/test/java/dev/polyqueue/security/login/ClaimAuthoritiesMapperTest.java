package dev.polyqueue.security.login;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.polyqueue.security.login.ClaimAuthoritiesMapper.MissingClaimException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.OidcUserInfo;
import org.springframework.security.oauth2.core.oidc.user.OidcUserAuthority;
import org.springframework.security.oauth2.core.user.OAuth2UserAuthority;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Tells a missing roles claim from one that contains no known role. */
class ClaimAuthoritiesMapperTest {

    private static final OidcIdToken ID_TOKEN =
            OidcIdToken.withTokenValue("token").subject("kim").build();

    private final ClaimAuthoritiesMapper mapper =
            new ClaimAuthoritiesMapper(new OidcSettings("realm_access.roles", "operator", "viewer"));

    @ParameterizedTest
    @ValueSource(
            strings = {"{'roles':['viewer']}", "{'realm_access':{'groups':['viewer']}}", "{'realm_access':'viewer'}"})
    void aClaimIsMissingIfAnyPartOfItsPathIs(String claims) {
        assertMissing(withUserInfo(claims), "id_token,user_info");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "['staff']", "'staff'", "[null]"})
    void aClaimWithoutAKnownRoleIsNotMissing(String roles) {
        OAuth2UserAuthority user = withUserInfo("{'realm_access':{'roles':" + roles + "}}");

        assertThatExceptionOfType(OAuth2AuthenticationException.class)
                .isThrownBy(() -> mapper.mapAuthorities(List.of(user)))
                .isNotInstanceOf(MissingClaimException.class);
    }

    @Test
    void onlyTheSourcesThatTheLoginHadAreNamed() {
        assertMissing(new OidcUserAuthority(ID_TOKEN), "id_token");
        assertMissing(new OAuth2UserAuthority(Map.of("id", "kim")), "user_info");
    }

    private void assertMissing(OAuth2UserAuthority user, String sources) {
        assertThatExceptionOfType(MissingClaimException.class)
                .isThrownBy(() -> mapper.mapAuthorities(List.of(user)))
                .withMessage("missing_claim=realm_access.roles looked_in=" + sources);
    }

    private static OAuth2UserAuthority withUserInfo(String json) {
        Map<String, Object> claims = JsonMapper.shared().readValue(json.replace('\'', '"'), new TypeReference<>() {});
        return new OidcUserAuthority(ID_TOKEN, new OidcUserInfo(claims));
    }
}
