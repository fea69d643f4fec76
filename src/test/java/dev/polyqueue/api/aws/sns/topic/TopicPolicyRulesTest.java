package dev.polyqueue.api.aws.sns.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.aws.policy.Decision;
import dev.polyqueue.api.aws.policy.PolicyDocument;
import dev.polyqueue.api.aws.policy.Requester;
import dev.polyqueue.api.aws.policy.ResourcePolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicPolicyRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"Statement":{"Action":null}}                     | Policy statement action out of service scope!
            {"Statement":[{"Sid":1},{"Sid":"1"}]}             | Every policy statement must have a unique ID
            {"Statement":["text"]}                            | Policy: must have statements
            {"Statement":{"Action":"sns:*"},"Statement":null} | Policy: must have statements
            """)
    void aMalformedPolicyIsRefused(String policy, String error) {
        assertThatThrownBy(() -> TopicAttribute.policy(policy)).hasMessageEndingWith(error);
    }

    @Test
    void nullMembersAreStoredButHaveNoEffect() {
        String policy = """
                {"Statement":{"Effect":"Deny","Effect":null,"Principal":null,"NotPrincipal":{},"Resource":"*"}}""";

        assertThat(TopicAttribute.policy(policy)).isEqualTo(policy);
        assertThat(ResourcePolicy.of(policy).decide(new Requester("1", "user", "sns:Publish", "arn", key -> null)))
                .isEqualTo(Decision.DENY);
        assertThat(new PolicyDocument(policy).toJson()).isEqualTo("""
                {"Statement":[{"Effect":"Deny","NotPrincipal":{},"Resource":"*"}]}""");
    }
}
