package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.testing.Http;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import org.apache.commons.lang3.StringUtils;

/** Requests to the default accounts of all APIs, as they go on the wire. */
record RawCalls(String url) {

    static final String MAPPINGS = "/2015-03-31/event-source-mappings";

    /** Unsubscribe needs a signature, which a server without keys does not verify. */
    private static final String SIGNATURE =
            "AWS4-HMAC-SHA256 Credential=test/20250101/us-east-1/sns/aws4_request, SignedHeaders=host, Signature=0";

    HttpRequest.Builder request(String path) {
        return Http.request(url + path);
    }

    HttpRequest.Builder sqs(String actionAndParameters) {
        return form("Version=2012-11-05&Action=" + actionAndParameters);
    }

    HttpRequest.Builder sns(String actionAndParameters) {
        return form("Version=2010-03-31&Action=" + actionAndParameters).header("Authorization", SIGNATURE);
    }

    private HttpRequest.Builder form(String parameters) {
        return request("/")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(parameters));
    }

    HttpRequest.Builder mns(String path) {
        return request(path).header("x-mns-version", "2015-06-06");
    }

    HttpRequest.Builder mnsPut(String path) {
        return mns(path).PUT(BodyPublishers.noBody());
    }

    HttpRequest.Builder mnsSubscribe(String topic, String name) {
        return mns("/topics/" + topic + "/subscriptions/" + name)
                .PUT(BodyPublishers.ofString("<Subscription><Endpoint>mail:directmail:a@b</Endpoint></Subscription>"));
    }

    HttpRequest.Builder post(String path, String json) {
        return request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json));
    }

    /** Creates an OCI resource, and returns its OCID. */
    String createInOci(String collection, String json) {
        RawOci oci = new RawOci(url);
        return oci.get("/workRequests/" + oci.post(collection, json).accepted())
                .at("/resources/0/identifier")
                .asString();
    }

    /** Sends a request that must succeed, and returns the text of an element in its response. */
    static String element(HttpRequest.Builder request, String name) {
        return StringUtils.substringBetween(ok(request), "<" + name + ">", "<");
    }

    static String ok(HttpRequest.Builder request) {
        HttpResponse<String> response = Http.send(request);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return response.body();
    }
}
