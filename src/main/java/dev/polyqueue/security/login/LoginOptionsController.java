package dev.polyqueue.security.login;

import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.keys.UserDirectory;
import io.swagger.v3.oas.annotations.Hidden;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tells the login page which login methods to offer. */
@Hidden
@RestController
@ConditionalOnSecured
@ConditionalOnConsole
class LoginOptionsController {

    private final UserDirectory users;
    private final List<Provider> providers = new ArrayList<>();

    LoginOptionsController(UserDirectory users, ObjectProvider<OidcProviderRegistry> registry) {
        this.users = users;
        registry.ifAvailable(all -> all.names().forEach((id, name) -> providers.add(new Provider(id, name))));
        providers.sort(Comparator.comparing(Provider::name));
    }

    /** @param id the provider's client registration ID */
    record Provider(String id, String name) {}

    /** @param passwords whether there are users with a password */
    record LoginOptions(boolean passwords, List<Provider> providers) {}

    @GetMapping(LoginPaths.OPTIONS)
    LoginOptions options() {
        return new LoginOptions(users.count() > 0, providers);
    }
}
