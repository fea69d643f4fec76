package dev.polyqueue.security.login;

/** Tells the login page what to offer. */
@Hidden
@RestController
@ConditionalOnSecured
@ConditionalOnConsole
class LoginOptionsController {

    private final Users users;
    private final List<Provider> providers = new ArrayList<>();

    LoginOptionsController(Users users, ObjectProvider<InMemoryClientRegistrationRepository> registrations) {
        this.users = users;
        registrations.ifAvailable(all ->
                all.forEach(each -> providers.add(new Provider(each.getRegistrationId(), each.getClientName()))));
        providers.sort(Comparator.comparing(Provider::name));
    }

    /** @param id the ID of its client registration */
    record Provider(String id, String name) {}

    /** @param passwords whether there are users with a password */
    record LoginOptions(boolean passwords, List<Provider> providers) {}

    @GetMapping(LoginPaths.OPTIONS)
    LoginOptions options() {
        return new LoginOptions(users.count() > 0, providers);
    }
}
