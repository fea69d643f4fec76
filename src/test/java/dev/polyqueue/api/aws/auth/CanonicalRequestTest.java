package dev.polyqueue.api.aws.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of Signature Version 4 that AWS has published, with its example key. */
class CanonicalRequestTest {

    private static final String TIME = "20150830T123600Z";

    private final SigningSecret secret = new SigningSecret("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY");

    /** Requests of AWS's test suite. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "get-vanilla|GET|/|||5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31",
                "get-vanilla-query-order-key-case|GET|/|Param2=value2&Param1=value1||b97d918cfa904a5beff61c982a1b6f458b799221646efd99d3219ec94cdf2500",
                "get-utf8|GET|/ሴ|||8318018e0b0f223aa2bbf98705b62bb787dc9c0e678f255a891fd03141be5d85",
                "get-space|GET|/example space/|||652487583200325589f1fba4c7e578f72c47cb61beeca81406b39ddec1366741",
                "get-relative|GET|/example/..|||5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31",
                "get-slash-dot-slash|GET|/./|||5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31",
                "get-slashes|GET|//example//|||9a624bd73a37c9a373b5312afbebe7a714a789de108f0bdfe846570885f57e84",
                "get-header-key-duplicate|GET|/||My-Header1:value2,My-Header1:value2,My-Header1:value1|c9d5ea9f3f72853aea855b47ea873832890dbdd183b4468f858259531a5138ea",
                "get-header-value-trim|GET|/||My-Header1: value1,My-Header2: \"a   b   c\"|acc3ed3afb60bb290fc8d2dd0098b9911fcaa05412b367055dee359757a9c736",
                "post-vanilla|POST|/|||5da7c1a2acd57cee7505fc6676e4e544621c30862966e37dddb68e92efbe5d6b",
            })
    void testSuiteRequestsProduceTheExpectedSignatures(
            String name, String method, String path, String query, String headers, String signature) {
        Map<String, List<String>> all = new TreeMap<>();
        all.put("host", List.of("example.amazonaws.com"));
        all.put("x-amz-date", List.of(TIME));
        for (String header : headers == null ? new String[0] : headers.split(",")) {
            int colon = header.indexOf(':');
            all.computeIfAbsent(header.substring(0, colon).toLowerCase(), missing -> new ArrayList<>())
                    .add(header.substring(colon + 1));
        }
        String sent = new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

        assertThat(signature(
                        "service",
                        new CanonicalRequest(
                                method,
                                sent,
                                query,
                                List.copyOf(all.keySet()),
                                all::get,
                                DigestUtils.sha256(new byte[0]))))
                .isEqualTo(signature);
    }

    /** The example in the documentation of IAM, with its intermediate results. */
    @Test
    void theDocumentedRequestHasTheDocumentedTextAndSignature() {
        Map<String, List<String>> headers = Map.of(
                "content-type", List.of("application/x-www-form-urlencoded; charset=utf-8"),
                "host", List.of("iam.amazonaws.com"),
                "x-amz-date", List.of(TIME));
        CanonicalRequest request = new CanonicalRequest(
                "GET",
                "/",
                "Version=2010-05-08&Action=ListUsers",
                List.of("content-type", "host", "x-amz-date"),
                headers::get,
                DigestUtils.sha256(new byte[0]));

        assertThat(request.text()).isEqualTo("""
                GET
                /
                Action=ListUsers&Version=2010-05-08
                content-type:application/x-www-form-urlencoded; charset=utf-8
                host:iam.amazonaws.com
                x-amz-date:20150830T123600Z

                content-type;host;x-amz-date
                e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855""");
        assertThat(signature("iam", request))
                .isEqualTo("5d672d79c15b13162d9279b0855cfba6789a8edb4c82c400e06b5924a6f2b5d7");
    }

    private String signature(String service, CanonicalRequest request) {
        String scope = "20150830/us-east-1/" + service + "/aws4_request";
        return HexFormat.of().formatHex(secret.sign(scope, CanonicalRequest.stringToSign(request.text(), TIME, scope)));
    }
}
