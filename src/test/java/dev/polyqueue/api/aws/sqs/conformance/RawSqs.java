package dev.polyqueue.api.aws.sqs.conformance;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import tools.jackson.databind.json.JsonMapper;

/** Plain HTTP requests, for what the SDK cannot send or does not show. */
public final class RawSqs {

    private final TestServer server;

    public RawSqs(TestServer server) {
        this.server = server;
    }

    public record Answer(HttpResponse<String> response) {

        public int status() {
            return response.statusCode();
        }

        public String body() {
            return response.body();
        }

        Map<?, ?> json() {
            return JsonMapper.shared().readValue(body(), Map.class);
        }

        /** The text of the first element of that name. */
        public String xml(String name) {
            List<String> texts = xmls(name);
            return texts.isEmpty() ? "" : texts.get(0);
        }

        /** The texts of all elements of that name, in their order. */
        public List<String> xmls(String name) {
            NodeList elements = document().getElementsByTagName(name);
            return IntStream.range(0, elements.getLength())
                    .mapToObj(i -> elements.item(i).getTextContent())
                    .toList();
        }

        private Document document() {
            try {
                return DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(new InputSource(new StringReader(body())));
            } catch (ParserConfigurationException | SAXException | IOException notXml) {
                throw new AssertionError(body(), notXml);
            }
        }

        public String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }
    }

    /** Sends signed requests. The server reads only the account and the region of the signature. */
    Caller as(String account, String region) {
        return new Caller(
                "AWS4-HMAC-SHA256 Credential=" + account + "/20261130/" + region + "/sqs/aws4_request, Signature=x");
    }

    /** Sends requests of one account in one region. */
    final class Caller {
        private final String authorization;

        private Caller(String authorization) {
            this.authorization = authorization;
        }

        Answer json(String action, String body) {
            return send(jsonRequest(action, body).header("Authorization", authorization));
        }

        Answer form(String path, String pairs) {
            return send(formRequest(path, pairs).header("Authorization", authorization));
        }
    }

    /** A JSON request to the root. */
    Answer json(String action, String body) {
        return send(jsonRequest(action, body));
    }

    private HttpRequest.Builder jsonRequest(String action, String body) {
        return request("/")
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "AmazonSQS." + action)
                .POST(BodyPublishers.ofString(body));
    }

    /** A request of the query protocol as a form, its pairs already encoded. */
    public Answer form(String path, String pairs) {
        return send(formRequest(path, pairs));
    }

    private HttpRequest.Builder formRequest(String path, String pairs) {
        return request(path)
                .header("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
                .POST(BodyPublishers.ofString(pairs));
    }

    /** A request of the query protocol in the URL. */
    public Answer get(String pathAndQuery) {
        return send(request(pathAndQuery));
    }

    public HttpRequest.Builder request(String path) {
        return Http.request(server.url() + path);
    }

    public Answer send(HttpRequest.Builder request) {
        return new Answer(Http.send(request));
    }
}
