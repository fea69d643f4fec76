package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.polyqueue.testing.Browser;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import tools.jackson.databind.json.JsonMapper;

/** What web pages in a real browser can do to a server without keys. */
@Slow
class WebPagesIT {

    private static final String BODY = "confidential";

    /** The options of {@code fetch} that make a request look as much like a program's as a page can. */
    private static final String DISGUISES = """
            const disguises = ['*', ''].map(language => ({ referrerPolicy: 'no-referrer', cache: 'no-store',
              headers: { 'Accept-Language': language, 'User-Agent': 'curl/8', 'Sec-Fetch-Site': 'same-origin' } }));
            """;

    /** Requests a URL in every way that leaves the page open, and waits for the responses. */
    private static final String REQUEST_IN_EVERY_WAY = DISGUISES + """
            const [url] = arguments;
            const load = (tag, properties) => new Promise(done => document.body.append(
              Object.assign(document.createElement(tag), { onload: done, onerror: done }, properties)));
            const submit = async method => {
              await load('iframe', { name: method });
              const form = Object.assign(document.createElement('form'), { method, action: url, target: method });
              new URL(url).searchParams.forEach((value, name) =>
                form.append(Object.assign(document.createElement('input'), { name, value })));
              document.body.append(form);
              await new Promise(done => { document.querySelector(`[name=${method}]`).onload = done; form.submit(); });
            };
            return (async () => {
              await load('img', { src: url });
              await load('script', { src: url });
              await load('link', { rel: 'stylesheet', href: url });
              await load('link', { rel: 'prefetch', href: url });
              await load('iframe', { src: url });
              await submit('get');
              await submit('post');
              for (const disguise of disguises) {
                for (const method of ['GET', 'HEAD', 'POST']) {
                  for (const mode of ['cors', 'no-cors']) {
                    await fetch(url, { ...disguise, method, mode }).catch(() => {});
                  }
                }
              }
            })();
            """;

    private final int port = TestServer.shared().port();
    private final String name = "web-" + UUID.randomUUID();
    private final String queue = "/000000000000/" + name;
    private final BlockingQueue<String> pushes = new LinkedBlockingQueue<>();
    private Browser browser;
    private HttpServer site;

    @BeforeEach
    void start() throws Exception {
        browser = Browser.start();
        site = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        site.createContext("/", exchange -> {
            String target = exchange.getRequestURI().getQuery();
            if (exchange.getRequestMethod().equals("POST")) {
                pushes.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            } else if (target != null) {
                exchange.getResponseHeaders().add("Location", target);
            }
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.getResponseHeaders().add("Referrer-Policy", "no-referrer");
            exchange.sendResponseHeaders(target == null ? 200 : 302, 0);
            exchange.close();
        });
        site.start();
        call("GET", "/?Action=CreateQueue&QueueName=" + name, "");
        call("GET", queue + "?Action=SendMessage&MessageBody=" + BODY, "");
    }

    @AfterEach
    void stop() throws Exception {
        if (browser != null) {
            browser.close();
            site.stop(0);
            call("GET", queue + "?Action=DeleteQueue", "");
        }
    }

    /** The browser sends {@code Sec-Fetch-Site} only to the first two. */
    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.0.0.1", "[::ffff:127.0.0.1]", "polyqueue"})
    void aPageOnAnotherSiteChangesNothing(String host) {
        String server = "http://" + host + ":" + port;
        String delete = server + queue + "?Action=DeleteQueue";
        String mnsQueue = "/queues/" + name;
        call("PUT", mnsQueue, "");
        call("POST", mnsQueue + "/messages", "<Message><MessageBody>" + BODY + "</MessageBody></Message>");

        browser.driver().get(page("public.example"));
        for (String url : List.of(
                delete,
                server + "/?Action=CreateTopic&Name=" + name,
                server + mnsQueue + "/messages",
                server + "/_polyqueue/queues/" + name + "/purge?account=000000000000")) {
            browser.driver().executeScript(REQUEST_IN_EVERY_WAY, url);
        }
        assertThat(navigate(delete)).contains("AccessDenied");
        // As if the user had opened the site from a mail: the browser then tells of no site at all
        browser.driver().get(page("public.example") + "?" + URLEncoder.encode(delete, StandardCharsets.UTF_8));

        assertThat(browser.driver().getPageSource()).contains("AccessDenied");
        assertThat(call("GET", queue + "?Action=ReceiveMessage", "")).contains(BODY);
        assertThat(call("GET", mnsQueue + "/messages", "")).contains(BODY);
        assertThat(call("GET", "/?Action=ListTopics", "")).doesNotContain(name);
        call("DELETE", mnsQueue, "");
    }

    /** A style sheet is the referrer of the images that it loads, even if the page has named them in a variable. */
    @Test
    void aPageOnAnotherSiteCannotBorrowTheReferrerOfAStyleSheet() {
        String server = "http://polyqueue:" + port;
        browser.driver().get(page("public.example"));

        Object outcome = browser.driver()
                .executeScript("""
                const [href, image] = arguments;
                document.body.style.setProperty('--ground', `url("${image}")`);
                return new Promise(done => document.head.append(Object.assign(document.createElement('link'), {
                  rel: 'stylesheet',
                  href,
                  onload: () => new PerformanceObserver(() => done('image requested')).observe({ type: 'resource' }),
                  onerror: () => done('refused') })));
                """, server + "/console/console.css", server + queue + "?Action=PurgeQueue");

        assertThat(call("GET", queue + "?Action=ReceiveMessage", "")).contains(BODY);
        assertThat(outcome).isEqualTo("refused");
    }

    /** Any page may link to the console, whose own requests are trusted. */
    @Test
    void aLinkCannotMakeTheConsoleCallAnApi() {
        String console = "http://localhost:" + port + "/console/?%s#/SQS/000000000000/us-east-1/" + name + "/%s";
        String key = URLEncoder.encode("../../../.." + queue + "?Action=PurgeQueue&a=", StandardCharsets.UTF_8);

        for (String link : List.of(console.formatted("show", key), console.formatted("edit", "new/" + key))) {
            browser.driver().get(link);
            browser.await().until(driver -> browser.driver().executeScript("""
                    return performance.getEntriesByType('resource').some(request => request.name.includes('PurgeQueue'))
                    """));
        }

        assertThat(call("GET", queue + "?Action=ReceiveMessage", "")).contains(BODY);
    }

    /** After DNS rebinding, a page has the origin of the server. Any document at that origin stands in for it. */
    @Test
    void aPageWhoseHostNameResolvesToTheServerReadsNothing() {
        browser.driver().get("http://rebound.example:" + port + "/nothing");

        for (String path : List.of(
                queue + "?Action=ReceiveMessage",
                "/_aws/sqs/messages?QueueUrl=" + queue,
                "/?Action=ListTopics",
                "/queues",
                "/20210201/queues?compartmentId=c",
                "/_polyqueue/queues/" + name + "/messages",
                "/actuator/prometheus")) {
            List<?> responses = (List<?>) browser.driver().executeScript(DISGUISES + """
                    return Promise.all([{}, ...disguises].map(options => fetch(arguments[0], options)
                      .then(async response => `${response.status} ${await response.text()}`)));
                    """, path);

            assertThat(responses)
                    .hasSize(3)
                    .allSatisfy(response -> assertThat((String) response)
                            .as(path)
                            .startsWith("403")
                            .contains("POLYQUEUE_ALLOWED_HOSTS"));
        }
    }

    /** Under this name, only {@code Referer} shows that a request comes from the server's own page. */
    @Test
    void theServersOwnPagesWorkUnderAContainerName() {
        browser.driver().get(page("public.example"));
        navigate("http://polyqueue:" + port + "/console/");
        browser.await()
                .until(driver ->
                        driver.findElement(By.tagName("body")).getText().contains("Queues"));
        assertThat(fetch("/_polyqueue/queues/" + name + "/export")).contains(BODY);

        navigate("http://polyqueue:" + port + "/swagger-ui/index.html");
        assertThat(fetch(queue + "?Action=ReceiveMessage")).contains(BODY);
    }

    @Test
    void aPageFromAnAllowedCorsOriginMayCallSqs() {
        browser.driver().get(page("localhost"));

        assertThat(fetch("http://polyqueue:" + port + queue + "?Action=ReceiveMessage"))
                .contains(BODY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/?Action=ListQueues&QueueNamePrefix=",
                "/_aws/sqs/messages?QueueUrl=/000000000000/",
                "/_polyqueue/queues/"
            })
    void readOnlyRequestsWorkFromTheAddressBar(String path) {
        browser.driver().get("http://localhost:" + port + path + name);

        assertThat(browser.driver().getPageSource()).containsAnyOf(name, BODY).doesNotContain("AccessDenied");
    }

    @Test
    void snsLinksOpenFromAnotherSite() throws Exception {
        String topic = "arn:aws:sns:us-east-1:000000000000:" + name;
        call("GET", "/?Action=CreateTopic&Name=" + name, "");
        call("GET", "/?Action=Subscribe&Protocol=http&TopicArn=" + topic + "&Endpoint=" + page("127.0.0.1"), "");

        browser.driver().get(page("mail.example"));
        assertThat(navigate(nextPushed("SubscribeURL"))).contains("ConfirmSubscriptionResponse");
        call("GET", "/?Action=Publish&Message=x&TopicArn=" + topic, "");
        browser.driver().get(page("mail.example"));
        assertThat(navigate(nextPushed("UnsubscribeURL"))).contains("UnsubscribeResponse");

        call("GET", "/?Action=DeleteTopic&TopicArn=" + topic, "");
    }

    private String nextPushed(String field) throws InterruptedException {
        return JsonMapper.shared()
                .readTree(pushes.poll(1, TimeUnit.MINUTES))
                .get(field)
                .stringValue();
    }

    private String page(String host) {
        return "http://" + host + ":" + site.getAddress().getPort() + "/";
    }

    /** Lets the open page go to a URL, and returns what the browser shows there. */
    private String navigate(String url) {
        browser.driver().executeScript("window.isOld = true; location = arguments[0]", url);
        browser.await()
                .until(driver ->
                        browser.driver().executeScript("return !window.isOld && document.readyState === 'complete'"));
        return browser.driver().getPageSource();
    }

    private String fetch(String url) {
        return (String)
                browser.driver().executeScript("return fetch(arguments[0]).then(response => response.text())", url);
    }

    private static String call(String method, String target, String body) {
        HttpResponse<String> response = Http.send(
                Http.request(TestServer.shared().url() + target).method(method, BodyPublishers.ofString(body)));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }
}
