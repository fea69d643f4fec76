package dev.polyqueue.security.login;

/** The login paths. They are under {@code /console}, because any other path could name an SQS queue. */
public final class LoginPaths {

    public static final String PAGE = "/console/login.html";

    /** Takes the form with {@code username} and {@code password}. */
    public static final String PASSWORD = "/console/login";

    /** Returns the available login methods. */
    public static final String OPTIONS = "/console/login/options";

    /** {@code AUTHORIZATION/<registration ID>} redirects to that OpenID provider. */
    public static final String AUTHORIZATION = "/console/login/oauth2/authorization";

    /** {@code CALLBACK/<registration ID>} is where the provider sends the browser back to. */
    public static final String CALLBACK = "/console/login/oauth2/code";

    public static final String LOGOUT = "/console/logout";

    private LoginPaths() {}
}
