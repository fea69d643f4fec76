package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Http;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Sends plain HTTP requests, for what the SDK would never send or show. */
public final class RawMns {

    /** The namespace of responses, without a slash at its end. */
    public static final String NAMESPACE = "http://mns.aliyuncs.com/doc/v1";

    private final String url;
    private final @Nullable String keyId;

    public RawMns(String url) {
        this(url, null);
    }

    /** @param keyId selects an account on a server without keys; null for the default account */
    RawMns(String url, @Nullable String keyId) {
        this.url = url;
        this.keyId = keyId;
    }

    /** A response. */
    public record Answer(HttpResponse<String> response) {

        public int status() {
            return response.statusCode();
        }

        public String body() {
            return response.body();
        }

        public String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }

        /** The root element. Fails unless the content type and the namespace are those of MNS. */
        public Element root() {
            assertThat(header("Content-Type")).isEqualTo("text/xml;charset=utf-8");
            try {
                DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
                factory.setNamespaceAware(true);
                Document document = factory.newDocumentBuilder().parse(new InputSource(new StringReader(body())));
                Element root = document.getDocumentElement();
                assertThat(root.getNamespaceURI()).isEqualTo(NAMESPACE);
                assertThat(root.getPrefix()).isNull();
                return root;
            } catch (ParserConfigurationException | SAXException | IOException e) {
                throw new AssertionError(body(), e);
            }
        }

        /** The root element, which must have that name. */
        public Element root(String name) {
            Element root = root();
            assertThat(root.getLocalName()).as(body()).isEqualTo(name);
            return root;
        }

        /** The text of the first element of that name, at any depth. */
        public String text(String name) {
            Node found = root().getElementsByTagName(name).item(0);
            assertThat(found).as(name + " in " + body()).isNotNull();
            return found.getTextContent();
        }

        /** The texts of all elements of that name. */
        public List<String> texts(String name) {
            var nodes = root().getElementsByTagName(name);
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < nodes.getLength(); i++) {
                texts.add(nodes.item(i).getTextContent());
            }
            return texts;
        }

        public long number(String name) {
            return Long.parseLong(text(name));
        }

        /** The names of the root's children, in their order. */
        public List<String> children() {
            return RawMns.children(root());
        }

        /** Expects that status, and the headers that every response has. */
        public Answer is(int status) {
            assertThat(status()).as(body()).isEqualTo(status);
            assertThat(header("x-mns-request-id")).matches("[0-9A-F]{24}");
            assertThat(header("x-mns-version")).isEqualTo("2015-06-06");
            if (body().isEmpty()) {
                assertThat(header("Content-Type")).isEqualTo("text/xml;charset=utf-8");
            }
            return this;
        }

        /** Expects an error in the format of MNS. */
        public Answer refused(int status, String code) {
            is(status);
            List<String> members = new ArrayList<>(List.of("Code", "Message", "RequestId", "HostId"));
            if (code.equals("SignatureDoesNotMatch")) {
                members.add("StringToSign");
            }
            assertThat(RawMns.children(root("Error"))).isEqualTo(members);
            assertThat(text("Code")).as(body()).isEqualTo(code);
            assertThat(text("Message")).isNotBlank();
            assertThat(text("RequestId")).isEqualTo(header("x-mns-request-id"));
            assertThat(text("HostId")).matches("https?://[^/]+");
            return this;
        }
    }

    /** The names of an element's children, in their order. */
    public static List<String> children(Element element) {
        return elements(element).stream().map(Element::getLocalName).toList();
    }

    /** The children of an element, in their order. */
    public static List<Element> elements(Element element) {
        List<Element> elements = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child) {
                elements.add(child);
            }
        }
        return elements;
    }

    public Answer get(String target) {
        return send(request(target));
    }

    public Answer put(String target, String xml) {
        return send(request(target).PUT(BodyPublishers.ofString(xml)));
    }

    public Answer post(String target, String xml) {
        return send(request(target).POST(BodyPublishers.ofString(xml)));
    }

    public Answer delete(String target) {
        return send(request(target).DELETE());
    }

    public Answer delete(String target, String xml) {
        return send(request(target).method("DELETE", BodyPublishers.ofString(xml)));
    }

    /** A request with the header that all SDKs send. */
    public HttpRequest.Builder request(String target) {
        return bare(target).header("x-mns-version", "2015-06-06").header("Content-Type", "text/xml;charset=UTF-8");
    }

    /** A request without any header of MNS. */
    public HttpRequest.Builder bare(String target) {
        HttpRequest.Builder request = Http.request(url + target);
        return keyId == null ? request : request.header("Authorization", "MNS " + keyId + ":unchecked");
    }

    public Answer send(HttpRequest.Builder request) {
        return new Answer(Http.send(request));
    }

    /** Sends a request and does not wait for the response. */
    public CompletableFuture<Answer> later(HttpRequest.Builder request) {
        return Http.sendAsync(request).thenApply(Answer::new);
    }
}
