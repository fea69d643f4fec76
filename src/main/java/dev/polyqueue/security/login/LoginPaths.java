package dev.polyqueue.security.login;

/** The paths of the login. They are below the console's, because any other path may name an SQS queue. */
public final class LoginPaths {

    public static final String PAGE = "/console/login.html";

    /** Takes the form with {@code username} and {@code password}. */
    public static final String PASSWORD = "/console/login";

    /** Tells the page which ways to log in there are. */
    public static final String OPTIONS = "/console/login/options";

    /** Followed by the ID of a client registration, leads to that OpenID provider. */
    public static final String AUTHORIZATION = "/console/login/oauth2/authorization";

    /** Followed by the ID of a client registration, is where its provider sends the browser back. */
    public static final String CALLBACK = "/console/login/oauth2/code";

    public static final String LOGOUT = "/console/logout";

    private LoginPaths() {}
}
