package dev.polyqueue.api.mns.web;

/** What the controllers of the JSON API ({@code spec/smq-json.md}) need for their mappings. */
public final class JsonApi {

    /**
     * The prefix of the internal routes, which keeps them apart from the same paths of the XML API. Only the version
     * header routes a request below it.
     */
    public static final String PATH = "/json";

    static final String VERSION = "2026-04-09";

    private JsonApi() {}
}
