package dev.polyqueue.admin.testtools;

/** The URL paths of the test tools. */
public final class TestToolsPaths {

    /** Where all requests of the test tools are. */
    public static final String BASE = "/_polyqueue";

    private TestToolsPaths() {}
}
