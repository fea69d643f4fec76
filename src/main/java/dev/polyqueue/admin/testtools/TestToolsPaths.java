package dev.polyqueue.admin.testtools;

/** The URL paths of the test tools. */
public final class TestToolsPaths {

    /** The path prefix of all test tool requests. */
    public static final String BASE = "/_polyqueue";

    private TestToolsPaths() {}
}
