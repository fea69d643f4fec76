package dev.polyqueue.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.security.RawRequest.Response;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The account and the address that a caller's headers can and cannot choose. */
class CallerIdentityIT {

    private static final String DENY = """
            {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "sqs:SendMessage", "Resource": "*",
             "Condition": {"%s": {"aws:SourceIp": ["192.0.2.0/24", "2001:db8::/32"]}}}}""";

    @Test
    void anMnsKeyWithoutAnAccountHasOnlyTheDefaultOne() {
        assertThat(listMnsQueues(Mns.ACCOUNT).status()).isEqualTo(200);

        Response foreign = listMnsQueues("77");
        assertThat(foreign.text()).contains("AccessDenied", "use the account 77");
        assertThat(foreign.status()).isEqualTo(403);
    }

    private static Response listMnsQueues(String account) {
        TestServer server = SharedServer.WITH_RIGHTS.get();
        RawRequest list = RawRequest.of("GET", "/queues").with("x-mns-version", "2015-06-06");
        return Signatures.sign(Api.MNS, "OWNER", list, server.url())
                .sendAs(account + ".mns.cn-local.aliyuncs.com", server.port());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            IpAddress    | X-Forwarded-For | 192.0.2.7                      | 403
            IpAddress    | X-Forwarded-For | 198.51.100.1, 192.0.2.7:4711   | 403
            IpAddress    | X-Forwarded-For | 192.0.2.7, 198.51.100.1        | 200
            IpAddress    | Forwarded       | for=198.51.100.1,for=192.0.2.7 | 403
            IpAddress    | X-Forwarded-For | 2001:db8::7                    | 403
            IpAddress    | Forwarded       | proto=http;for=192.0.2.7       | 403
            IpAddress    | Forwarded       | for="[2001:db8::7]:4711"       | 403
            IpAddress    | X-Forwarded-For | 198.51.100.1                   | 200
            IpAddress    | Via             | 1.1 proxy                      | 200
            NotIpAddress | X-Forwarded-For | 192.0.2.7                      | 200
            NotIpAddress | Forwarded       | for=_hidden                    | 403
            """)
    void behindATrustedProxyAPolicyComparesTheClientsAddress(String operator, String header, String value, int status) {
        assertThat(send(SharedServer.SIGNED.get(), "123456789012", operator, header, value))
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"X-Forwarded-For, 198.51.100.1", "Forwarded, for=198.51.100.1"})
    void aClientsHeaderDoesNotOverrideTheLineThatTheProxyAdds(String header, String value) {
        String withProxysLine = value + "\r\nX-Forwarded-For: 192.0.2.7";

        assertThat(send(SharedServer.SIGNED.get(), "123456789012", "IpAddress", header, withProxysLine))
                .isEqualTo(403);
    }

    @Test
    void withoutATrustedProxyAHeaderCannotChooseTheAddress() {
        assertThat(send(SharedServer.WITH_RIGHTS.get(), "OWNER", "NotIpAddress", "X-Forwarded-For", "192.0.2.7"))
                .isEqualTo(403);
    }

    /** Sends a message to a new queue whose policy denies it by the operator, and returns the status. */
    private static int send(TestServer server, String key, String operator, String header, String value) {
        RawRequest create = sqs("CreateQueue&QueueName=" + Sns.newName() + "&Attribute.1.Name=Policy&Attribute.1.Value="
                + DENY.formatted(operator));
        String created = Signatures.sign(Api.SQS, key, create, server.url())
                .send(server.port())
                .text();
        assertThat(created).contains("<QueueUrl>");
        RawRequest send =
                sqs("SendMessage&MessageBody=a&QueueUrl=" + StringUtils.substringBetween(created, "<QueueUrl>", "<"));
        return Signatures.sign(Api.SQS, key, send, server.url())
                .with(header, value)
                .send(server.port())
                .status();
    }

    private static RawRequest sqs(String actionAndParameters) {
        return RawRequest.of("POST", "/")
                .withBody("application/x-www-form-urlencoded", "Version=2012-11-05&Action=" + actionAndParameters);
    }
}
