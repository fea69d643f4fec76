package dev.polyqueue.cache;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The requests of a typical test, in an account of its own. The signatures only select that account. */
final class TrainingRequests {

    private static final int MESSAGES = 4;
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final String JSON = "application/json";
    private static final String QUEUE_FILE = "{sqs: {queues: [{name: orders, deadLetterQueue: {name: failed,"
            + " maxReceiveCount: 3}}, {name: failed}]}, sns: {topics: [{name: events, subscriptions: [{queue:"
            + " orders}]}]}, oci: {compartmentId: shop, queues: [{displayName: billing}]},"
            + " mns: {queues: [{name: mails}]}}";

    private final String url;
    private final String account;

    private TrainingRequests(String url, String account) {
        this.url = url;
        this.account = account;
    }

    /**
     * Sends about 70 requests, one at a time, and leaves nothing behind.
     *
     * @param url of a server with the test tools and without keys
     * @throws IOException if a request fails, or a message does not arrive
     */
    static void send(String url) throws IOException {
        String created = call(
                "POST",
                url + "/_polyqueue/accounts",
                Map.of("Content-Type", JSON),
                "{\"queues\": \"" + QUEUE_FILE + "\"}");
        TrainingRequests test = new TrainingRequests(url, member(created, "account"));
        String resources = test.tools("GET", "accounts/" + test.account + "?", "");
        test.useSqs();
        test.useSns(find(resources, "\"(arn:aws:sns:[^\"]+:events)\""));
        test.useOci(find(resources, "\"(ocid1\\.queue\\.[^\"]+)\""));
        test.useMns();
        test.tools("POST", "clock/advance?", "{\"by\": \"1m\"}");
        test.tools("GET", "warnings?", "");
        test.tools("POST", "reset?wait=0s&", "{}");
        test.tools("DELETE", "accounts/" + test.account + "?", "");
    }

    private void useSqs() throws IOException {
        String created = sqs("CreateQueue", "\"QueueName\": \"jobs\", \"Attributes\": {\"DelaySeconds\": \"0\"}");
        String queue = "\"QueueUrl\": \"" + member(created, "QueueUrl") + "\"";
        sqs("GetQueueUrl", "\"QueueName\": \"jobs\"");
        for (int i = 0; i < MESSAGES; i++) {
            String attributes =
                    ", \"MessageAttributes\": {\"kind\": {\"DataType\": \"String\", \"StringValue\": \"job\"}}";
            sqs("SendMessage", queue + ", \"MessageBody\": \"{\\\"job\\\": " + i + "}\"" + (i == 0 ? attributes : ""));
            receiveAndDelete(queue);
        }
        tools("GET", "events?queue=jobs&type=deleted&body.job=1&exactly=1&wait=30s&", "");
        sqs("SendMessageBatch", queue + ", \"Entries\": [{\"Id\": \"1\", \"MessageBody\": \"job\"}]");
        sqs("GetQueueAttributes", queue + ", \"AttributeNames\": [\"All\"]");
        sqs("DeleteQueue", queue);
    }

    private void receiveAndDelete(String queue) throws IOException {
        String received =
                sqs("ReceiveMessage", queue + ", \"WaitTimeSeconds\": 20, \"MessageAttributeNames\": [\"All\"]");
        sqs("DeleteMessage", queue + ", \"ReceiptHandle\": \"" + member(received, "ReceiptHandle") + "\"");
    }

    private void useSns(String topic) throws IOException {
        String queue = "\"QueueUrl\": \"" + member(sqs("GetQueueUrl", "\"QueueName\": \"orders\""), "QueueUrl") + "\"";
        Map<String, String> headers =
                Map.of("Content-Type", "application/x-www-form-urlencoded", "Authorization", awsSignature("sns"));
        for (int i = 0; i < MESSAGES / 2; i++) {
            call("POST", url + "/", headers, "Action=Publish&Version=2010-03-31&Message=a&TopicArn=" + encode(topic));
            receiveAndDelete(queue);
        }
        tools("GET", "queues/orders/idle?wait=30s&", "");
    }

    private void useOci(String queue) throws IOException {
        String signature = "Signature version=\"1\",keyId=\"ocid1.tenancy.oc1.." + account
                + "/ocid1.user.oc1..training/00:00\",algorithm=\"rsa-sha256\","
                + "headers=\"date (request-target) host\",signature=\"AAAA\"";
        Map<String, String> headers = Map.of("Content-Type", JSON, "Authorization", signature);
        String address = url + "/20210201/queues/" + queue;
        for (int i = 0; i < MESSAGES; i++) {
            call("POST", address + "/messages", headers, "{\"messages\": [{\"content\": \"invoice\"}]}");
            String received = call("GET", address + "/messages?timeoutInSeconds=20", headers, "");
            call("DELETE", address + "/messages/" + encode(member(received, "receipt")), headers, "");
        }
        call("GET", address + "/stats", headers, "");
    }

    private void useMns() throws IOException {
        Map<String, String> headers = Map.of(
                "Content-Type", "text/xml", "x-mns-version", "2015-06-06", "Authorization", "MNS " + account + ":AAAA");
        String address = url + "/queues/mails";
        String message = "<Message xmlns=\"http://mns.aliyuncs.com/doc/v1\"><MessageBody>mail</MessageBody></Message>";
        for (int i = 0; i < MESSAGES; i++) {
            call("POST", address + "/messages", headers, message);
            String received = call("GET", address + "/messages?waitseconds=20", headers, "");
            String handle = find(received, "<ReceiptHandle>([^<]+)");
            call("DELETE", address + "/messages?ReceiptHandle=" + encode(handle), headers, "");
        }
        call("GET", address, headers, "");
    }

    private String sqs(String action, String members) throws IOException {
        Map<String, String> headers = Map.of(
                "Content-Type",
                "application/x-amz-json-1.0",
                "X-Amz-Target",
                "AmazonSQS." + action,
                "Authorization",
                awsSignature("sqs"));
        return call("POST", url + "/", headers, "{" + members + "}");
    }

    private String awsSignature(String service) {
        return "AWS4-HMAC-SHA256 Credential=" + account + "/20260101/us-east-1/" + service
                + "/aws4_request, SignedHeaders=host, Signature=" + "0".repeat(64);
    }

    /** @param target ends with {@code ?} or {@code &} */
    private String tools(String method, String target, String body) throws IOException {
        return call(method, url + "/_polyqueue/" + target + "account=" + account, Map.of("Content-Type", JSON), body);
    }

    private static String call(String method, String url, Map<String, String> headers, String body) throws IOException {
        HttpURLConnection call = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        call.setConnectTimeout(TIMEOUT_MILLIS);
        call.setReadTimeout(TIMEOUT_MILLIS);
        call.setRequestMethod(method);
        call.setRequestProperty("Accept", "*/*"); // Java's default prefers HTML
        headers.forEach(call::setRequestProperty);
        if (!body.isEmpty()) {
            call.setDoOutput(true);
            call.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        int status = call.getResponseCode();
        boolean failed = status >= HttpURLConnection.HTTP_BAD_REQUEST;
        try (InputStream content = failed ? call.getErrorStream() : call.getInputStream()) {
            String text = content == null ? "" : new String(content.readAllBytes(), StandardCharsets.UTF_8);
            if (failed) {
                throw new IOException(method + " " + url + " " + body + " failed with status " + status + ": " + text);
            }
            return text;
        }
    }

    private static String member(String json, String name) throws IOException {
        return find(json, "\"" + name + "\"\\s*:\\s*\"([^\"]+)\"");
    }

    private static String find(String response, String pattern) throws IOException {
        Matcher matcher = Pattern.compile(pattern).matcher(response);
        if (!matcher.find()) {
            throw new IOException("Expected " + pattern + " in the response " + response);
        }
        return matcher.group(1);
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
