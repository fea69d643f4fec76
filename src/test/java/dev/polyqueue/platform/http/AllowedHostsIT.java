package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The names by which the server may be reached. {@link WebPagesIT} tries them in a browser. */
class AllowedHostsIT {

    private static final String CHROME = "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36"
            + " (KHTML, like Gecko) Chrome/141.0.0.0 Safari/537.36";

    /** SQS, OCI Queue, MNS and the test tools. */
    private static final List<String> ROUTES =
            List.of("/?Action=ListQueues", "/20210201/queues?compartmentId=c", "/queues", "/_polyqueue/events");

    private final AllowedHosts hosts = new AllowedHosts(List.of("Queues.example", "*.team.example"), null);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost:9324",
                "app.localhost",
                "127.0.0.1:9324",
                "203.0.113.7",
                "[2001:db8::1]:9324",
                "polyqueue:9324",
                "host.docker.internal:9324",
                "polyqueue.default.svc.cluster.local",
                "polyqueue.default.svc:9324",
                "polyqueue.default:9324",
                "localstack.localstack:4566",
                "localstack_main:4566",
                "polyqueue.shop_default:9324",
                "sqs.eu-west-1.amazonaws.com",
                "sns.us-gov-west-1.amazonaws.com",
                "sqs.cn-north-1.amazonaws.com.cn",
                "sqs.eusc-de-east-1.amazonaws.eu",
                "eu-west-1.queue.amazonaws.com",
                "cell-1.queue.messaging.eu-frankfurt-1.oci.oraclecloud.com",
                "77.mns.cn-hangzhou-internal.aliyuncs.com",
                "accountid.mns.cn-shanghai.aliyuncs.com",
                "cn-hangzhou.mns.aliyuncs.com",
                "sqs.us-east-1.localhost.localstack.cloud:4566",
                "queues.example:443",
                "QUEUES.example.",
                "a.b.team.example"
            })
    void namesThatNobodyElseCanOwnAndThoseInTheSettingsAreAllowed(String host) {
        assertThat(hosts.allow(host)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "elsewhere.example:9324",
                "polyqueue.dev",
                "polyqueue.localstack",
                "localstack.localstack.example",
                "polyqueue.default.example",
                "my_page.elsewhere.example",
                "ec2-203-0-113-7.compute-1.amazonaws.com",
                "sqs.s3-website-us-east-1.amazonaws.com",
                "sqs.us-east-1.elb.amazonaws.com",
                "sqs.us-east-1.amazonaws.com.elsewhere.example",
                "77.mns.oss-cn-hangzhou.aliyuncs.com",
                "bucket.mns.oss-cn-hangzhou.aliyuncs.com",
                "mns.cn-shanghai.fc.aliyuncs.com",
                "accountid.mns.cn-shanghai.fc.aliyuncs.com",
                "accountid.mns.cn-shanghai.aliyuncs.com.elsewhere.example",
                "accountid.mns.cn-shanghai.my-aliyuncs.com",
                "a.queues.example",
                "team.example",
                "localhost.elsewhere.example",
                "127.0.0.1.elsewhere.example",
                "queues.example.elsewhere.example"
            })
    void otherNamesAreNotAllowed(String host) {
        assertThat(hosts.allow(host)).isFalse();
        assertThat(new AllowedHosts(List.of("*"), null).allow(host)).isTrue();
    }

    @Test
    void anEntryWithAPortIsRefused() {
        assertThatThrownBy(() -> new AllowedHosts(List.of("queues.example:443"), null))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("without a port, but contains \"queues.example:443\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/console/",
                "/_polyqueue/queues",
                "/_polyqueue/events",
                "/actuator/prometheus",
                "/?Action=ListQueues",
                "/queues/a/messages",
                "/20210201/queues?compartmentId=c"
            })
    void withoutKeysNobodyReadsAnythingUnderAForeignName(String path) {
        HttpResponse<String> refused = get(path, "Host", "elsewhere.example");

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).contains("POLYQUEUE_ALLOWED_HOSTS");
        assertThat(get(path, "Host", "polyqueue.default.svc").statusCode()).isNotEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localstack_main:4566",
                "shop_queues_1",
                "queues_:9324",
                "polyqueue.shop_default:9324",
                "polyqueue.default:9324",
                "localstack.localstack:4566"
            })
    void containerNamesAreAnsweredAndKeptInUrls(String host) {
        String name = Mns.newName();
        String compartment = "ocid1.compartment.oc1.." + name;
        Oci.shared().queue(queue -> queue.compartmentId(compartment));
        String mnsQueue = Mns.shared().queue().name();

        assertThat(get("/?Action=CreateQueue&QueueName=" + name, "Host", host).body())
                .contains("<QueueUrl>http://" + host + "/000000000000/" + name + "<");
        assertThat(get("/20210201/queues?compartmentId=" + compartment, "Host", host)
                        .body())
                .contains("\"messagesEndpoint\":\"http://" + host);
        assertThat(get("/queues", "Host", host, "x-mns-version", "2015-06-06", "x-mns-prefix", mnsQueue)
                        .body())
                .contains("<QueueURL>http://" + host + "/queues/" + mnsQueue + "<");
        for (String page :
                List.of("/console/", "/_polyqueue/report", "/actuator/health", "/v3/api-docs/swagger-config")) {
            assertThat(get(page, "Host", host).statusCode()).as(page).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @CsvSource({"my_page.elsewhere.example, 403", "polyqueue.dev, 403", "queues_1:port, 400", "queues_1/path, 400"})
    void underscoresMakeNoOtherNameValid(String host, int status) {
        assertThat(get("/?Action=ListQueues", "Host", host).statusCode()).isEqualTo(status);
    }

    @Test
    @Slow
    void inTheDomainStyleTheHostsInQueueUrlsAreAllowed() {
        try (TestServer server = TestServer.start(
                "polyqueue.sqs.url-style=DOMAIN", "polyqueue.aws.public-base-url=http://localstack:4566")) {
            assertThat(get(server, "/?Action=CreateQueue&QueueName=orders", "Host", "localhost")
                            .body())
                    .contains("<QueueUrl>http://sqs.us-east-1.localstack:4566/000000000000/orders<");
            String send = "/000000000000/orders?Action=SendMessage&MessageBody=Hello";
            assertThat(get(server, send, "Host", "sqs.us-east-1.localstack:4566")
                            .body())
                    .contains("<MessageId>");

            for (String[] browser : new String[][] {{"Accept-Language", "en"}, {"Accept-Encoding", "gzip, deflate"}}) {
                String host = "sqs.made-up-1.localstack";
                assertThat(get(
                                        server,
                                        send,
                                        "Host",
                                        host,
                                        "Referer",
                                        "http://" + host + "/",
                                        "User-Agent",
                                        CHROME,
                                        browser[0],
                                        browser[1])
                                .body())
                        .as("anybody could register this name if the base host were a top-level domain")
                        .contains("POLYQUEUE_ALLOWED_HOSTS");
            }

            assertThat(List.of("sqs.us-gov-west-1.localstack", "SQS.eu-west-1.LocalStack.:4566"))
                    .allMatch(host -> status(server, host) == 200);
            assertThat(List.of(
                            "sqs.elsewhere.localstack",
                            "www.us-east-1.localstack",
                            "a.sqs.us-east-1.localstack",
                            "sqs.us-east-1.elsewhere.localstack",
                            "sqs.us-east-1.localstack.example",
                            "sqs.us-east-1.dev"))
                    .allMatch(host -> status(server, host) == 403);
        }
    }

    @Test
    void inOtherStylesOnlyTheBaseUrlsOwnHostIsAllowed() {
        assertThat(status(SharedServer.STRICT.get(), "q.example")).isEqualTo(200);
        assertThat(status(SharedServer.STRICT.get(), "sqs.us-east-1.q.example")).isEqualTo(403);
    }

    /** Alibaba's Node SDK builds the host from whatever it is given as the account. */
    @Test
    void theAccountInAnMnsHostNeedNotBeDigits() {
        HttpResponse<String> queues =
                get("/queues", "Host", "accountid.mns.cn-shanghai.aliyuncs.com", "x-mns-version", "2015-06-06");

        assertThat(queues.statusCode()).isEqualTo(200);
    }

    @Test
    void nodesFetchIsServed() {
        assertThat(get("/?Action=ListQueues", "Accept-Language", "*", "Sec-Fetch-Mode", "cors")
                        .statusCode())
                .isEqualTo(200);
    }

    /** The user agents are those of Celery, PowerShell and Playwright's {@code request} fixture. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Mozilla/5.0 (compatible; pycurl)",
                "Mozilla/5.0 (compatible; urllib3)",
                "Mozilla/5.0 (Windows NT; Windows NT 10.0; en-US) WindowsPowerShell/5.1",
                CHROME
            })
    void aProgramWithABrowsersUserAgentIsServed(String agent) {
        assertThat(ROUTES)
                .allSatisfy(path -> assertThat(get(path, "User-Agent", agent).statusCode())
                        .as(path)
                        .isEqualTo(200));
        assertThat(get(
                                SharedServer.WITH_RIGHTS.get(),
                                "/?Action=ListQueues",
                                "User-Agent",
                                agent,
                                "Host",
                                "other.example")
                        .body())
                .contains("MissingAuthenticationToken");
    }

    /** A page can make the header empty, but cannot remove it. */
    @ParameterizedTest
    @ValueSource(strings = {"en-US,en;q=0.9", "*", ""})
    void aBrowserIsRecognizedByAnyAcceptLanguage(String language) {
        assertThat(ROUTES)
                .allSatisfy(path -> assertThat(get(path, "User-Agent", CHROME, "Accept-Language", language)
                                .statusCode())
                        .as(path)
                        .isEqualTo(403));
        assertThat(get(
                                SharedServer.WITH_RIGHTS.get(),
                                "/?Action=ListQueues",
                                "User-Agent",
                                CHROME,
                                "Accept-Language",
                                language,
                                "Host",
                                "other.example")
                        .body())
                .contains("POLYQUEUE_ALLOWED_HOSTS");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Accept-Encoding | gzip, deflate   | 403
            Range           | bytes=0-        | 403
            Accept-Encoding | gzip,deflate,br | 200
            Accept-Encoding | deflate, gzip   | 200
            """)
    void aBrowserWithoutLanguagesIsToldFromPlaywrightAndCelery(String header, String value, int status) {
        assertThat(ROUTES)
                .allSatisfy(path -> assertThat(
                                get(path, "User-Agent", CHROME, header, value).statusCode())
                        .as(path)
                        .isEqualTo(status));
    }

    @Test
    void aBrowsersEncodingsAloneRefuseNobody() {
        String list = "/?Action=ListQueues";
        String url = TestServer.shared().url();
        String[] browser = {"User-Agent", CHROME, "Accept-Encoding", "gzip, deflate"};

        assertThat(List.of(
                        get(list, "User-Agent", "python-requests/2.32", "Accept-Encoding", "gzip, deflate"),
                        Http.send(Http.request(url + list).headers(browser).POST(BodyPublishers.noBody())),
                        Http.send(Http.request(url + list).headers(browser).header("Referer", url + "/console/"))))
                .map(HttpResponse::statusCode)
                .containsOnly(200);
    }

    @Test
    void withKeysOnlyProgramsMayUseAForeignName() {
        CrossSiteGuard secured = new CrossSiteGuard(hosts, true);
        TestExchange exchange = new TestExchange("GET", "/", 9324);
        exchange.header("Host", "elsewhere.example");
        assertThat(secured.refusal(exchange.request())).isEmpty();

        exchange.header("Accept-Language", "*");
        assertThat(secured.refusal(exchange.request())).contains(CrossSiteGuard.HOST_NOT_ALLOWED);

        exchange.header("Sec-Fetch-Mode", "cors");
        assertThat(secured.refusal(exchange.request())).as("Node's fetch").isEmpty();
    }

    private static HttpResponse<String> get(String path, String... headers) {
        return get(TestServer.shared(), path, headers);
    }

    private static HttpResponse<String> get(TestServer server, String path, String... headers) {
        return Http.send(Http.request(server.url() + path).headers(headers));
    }

    private static int status(TestServer server, String host) {
        return get(server, "/?Action=ListQueues", "Host", host).statusCode();
    }
}
