package dev.polyqueue.classarchive;

import dev.polyqueue.PolyqueueApplication;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The training run for the archive: starts a server, sends it typical first requests, and stops it.
 *
 * @param server the URL of the server
 */
record TrainingRun(URI server) {

    private static final String CREDENTIALS =
            "AWS4-HMAC-SHA256 Credential=training/20260101/us-east-1/sqs/aws4_request,"
                    + " SignedHeaders=host;x-amz-date, Signature=0";
    private static final String SQS_JSON = "application/x-amz-json-1.0";
    private static final String FORM = "application/x-www-form-urlencoded; charset=utf-8";
    private static final String ATTRIBUTES =
            ",\"MessageAttributes\":{\"kind\":{\"DataType\":\"String\",\"StringValue\":\"training\"}}";
    private static final String ALL = ",\"AttributeNames\":[\"All\"],\"MessageAttributeNames\":[\"All\"]";

    private static final String OCI_QUEUES = "/20210201/queues";
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    private static final Map<String, String> XML = Map.of(
            "Content-Type", "text/xml",
            "Authorization", "MNS training:signature",
            "x-mns-version", "2015-06-06");
    private static final String MNS_QUEUE = "/queues/training";
    private static final String MNS_TOPIC = "/topics/training";

    /** @param args settings of the server */
    public static void main(String[] args) throws IOException {
        PolyqueueApplication.prepareJava();
        try (ConfigurableApplicationContext server = PolyqueueApplication.application(args).run(args)) {
            int port = server.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
            TrainingRun run = new TrainingRun(URI.create("http://localhost:" + port));
            run.callSqs();
            run.callOci();
            run.callMns();
            run.send("GET", "/actuator/health/readiness", Map.of(), "");
        }
    }

    /** Calls the most common SQS actions on both kinds of queue and in both protocols. */
    void callSqs() throws IOException {
        json("CreateQueue", "{\"QueueName\":\"training-dead\"}");
        String standard = queue("training", ",\"tags\":{\"for\":\"training\"}");
        String fifo = queue("training.fifo", ",\"Attributes\":{\"FifoQueue\":\"true\"}");
        sendAndReceive(standard, "");
        sendAndReceive(fifo, ",\"MessageGroupId\":\"a\",\"MessageDeduplicationId\":\"b\"");
        manage(standard);
        useQueryProtocol(standard);
        json("DeleteQueue", "{" + queueUrl(standard) + "}");
    }

    private void sendAndReceive(String queue, String extraFields) throws IOException {
        json("SendMessage", "{" + queueUrl(queue) + ",\"MessageBody\":\"first\"" + ATTRIBUTES + extraFields + "}");
        json("DeleteMessage", "{" + queueUrl(queue) + "," + receiveHandle(queue) + "}");
        String entry = "{\"Id\":\"1\",\"MessageBody\":\"second\"" + extraFields.replace("\"b\"", "\"c\"") + "}";
        json("SendMessageBatch", "{" + queueUrl(queue) + ",\"Entries\":[" + entry + "]}");
        String handle = receiveHandle(queue);
        json("ChangeMessageVisibility", "{" + queueUrl(queue) + "," + handle + ",\"VisibilityTimeout\":60}");
        json("DeleteMessageBatch", "{" + queueUrl(queue) + ",\"Entries\":[{\"Id\":\"1\"," + handle + "}]}");
        json("ReceiveMessage", "{" + queueUrl(queue) + ",\"WaitTimeSeconds\":1}");
    }

    private void manage(String queue) throws IOException {
        String redrive =
                "{\\\"deadLetterTargetArn\\\":\\\"arn:aws:sqs:us-east-1:000000000000:training-dead\\\",\\\"maxReceiveCount\\\":5}";
        json("SetQueueAttributes", "{" + queueUrl(queue) + ",\"Attributes\":{\"RedrivePolicy\":\"" + redrive + "\"}}");
        json("GetQueueAttributes", "{" + queueUrl(queue) + ",\"AttributeNames\":[\"All\"]}");
        json("ListQueues", "{}");
        json("GetQueueUrl", "{\"QueueName\":\"training\"}");
        json("ListMessageMoveTasks", "{\"SourceArn\":\"arn:aws:sqs:us-east-1:000000000000:training-dead\"}");
        json("PurgeQueue", "{" + queueUrl(queue) + "}");
        send("GET", "/actuator/health/readiness", Map.of(), "");
    }

    private void useQueryProtocol(String queue) throws IOException {
        String url = "&QueueUrl=" + URLEncoder.encode(queue, StandardCharsets.UTF_8);
        form("Action=CreateQueue&Version=2012-11-05&QueueName=training-plain");
        form("Action=SendMessage&Version=2012-11-05&MessageBody=third" + url);
        form("Action=ReceiveMessage&Version=2012-11-05&WaitTimeSeconds=1" + url);
    }

    private String queue(String name, String extraFields) throws IOException {
        return field("QueueUrl", json("CreateQueue", "{\"QueueName\":\"" + name + "\"" + extraFields + "}"));
    }

    private String receiveHandle(String queue) throws IOException {
        String answer = json("ReceiveMessage", "{" + queueUrl(queue) + ",\"WaitTimeSeconds\":5" + ALL + "}");
        return "\"ReceiptHandle\":\"" + field("ReceiptHandle", answer) + "\"";
    }

    private static String queueUrl(String queue) {
        return "\"QueueUrl\":\"" + queue + "\"";
    }

    private static String field(String name, String answer) throws IOException {
        return extract("\"" + name + "\":\"([^\"]*)\"", answer);
    }

    private String json(String action, String body) throws IOException {
        return send(
                "POST",
                "/",
                Map.of("Authorization", CREDENTIALS, "X-Amz-Target", "AmazonSQS." + action, "Content-Type", SQS_JSON),
                body);
    }

    private void form(String body) throws IOException {
        send("POST", "/", Map.of("Authorization", CREDENTIALS, "Content-Type", FORM), body);
    }

    /** Calls the most common operations of OCI Queue. */
    void callOci() throws IOException {
        send("POST", OCI_QUEUES, JSON, "{\"displayName\":\"training\",\"compartmentId\":\"training\"}");
        send("GET", "/20210201/workRequests?compartmentId=training", JSON, "");
        String queues = send("GET", OCI_QUEUES + "?compartmentId=training", JSON, "");
        String queue = OCI_QUEUES + "/" + extract("\"id\":\"([^\"]*)\"", queues);
        send("GET", queue, JSON, "");
        send("POST", queue + "/messages", JSON, "{\"messages\":[{\"content\":\"first\"}]}");
        String messages = send("GET", queue + "/messages?timeoutInSeconds=5", JSON, "");
        String receipt = extract("\"receipt\":\"([^\"]*)\"", messages);
        send("DELETE", queue + "/messages/" + receipt, JSON, "");
        send("DELETE", queue, JSON, "");
    }

    /** Calls the most common operations of MNS on a queue and a topic. */
    void callMns() throws IOException {
        send("PUT", MNS_QUEUE, XML, document("Queue", ""));
        send("GET", "/queues", XML, "");
        String message = document("Message", "<MessageBody>first</MessageBody>");
        send("POST", MNS_QUEUE + "/messages", XML, message);
        String received = send("GET", MNS_QUEUE + "/messages?waitseconds=5", XML, "");
        String handle = extract("<ReceiptHandle>([^<]*)<", received);
        send("DELETE", MNS_QUEUE + "/messages?ReceiptHandle=" + handle, XML, "");

        send("PUT", MNS_TOPIC, XML, document("Topic", ""));
        send("GET", "/topics", XML, "");
        String endpoint = "<Endpoint>acs:mns:cn-local:1234567890123456:queues/training</Endpoint>";
        send("PUT", MNS_TOPIC + "/subscriptions/training", XML, document("Subscription", endpoint));
        send("POST", MNS_TOPIC + "/messages", XML, message);
        send("DELETE", MNS_TOPIC, XML, "");
        send("DELETE", MNS_QUEUE, XML, "");
    }

    private static String document(String element, String content) {
        return "<%s xmlns=\"http://mns.aliyuncs.com/doc/v1/\">%s</%s>".formatted(element, content, element);
    }

    /** @throws IOException also for an error status */
    private String send(String method, String path, Map<String, String> headers, String body) throws IOException {
        HttpURLConnection call =
                (HttpURLConnection) server.resolve(path).toURL().openConnection();
        call.setRequestMethod(method);
        headers.forEach(call::setRequestProperty);
        if (!body.isEmpty()) {
            call.setDoOutput(true);
            call.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream answer = call.getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The first group of a pattern in an answer. */
    private static String extract(String pattern, String answer) throws IOException {
        Matcher match = Pattern.compile(pattern).matcher(answer);
        if (!match.find()) {
            throw new IOException("The answer does not contain " + pattern + ": " + answer);
        }
        return match.group(1);
    }
}
