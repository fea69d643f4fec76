package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;

/** The templates in the server's own setting. */
class ServerTemplatesTest {

    @Test
    void aCdkDirectoryIsConvertedOnceForEachAccount() {
        try (GenericApplicationContext context = QueueFileFixture.read("src/test/resources/templates/cdk-app")) {
            DeclaredQueues files = context.getBeanFactory().getBean(DeclaredQueues.class);

            List<TemplateResource> first = resources(files, "999999999999");

            assertThat(first.get(0).environment())
                    .containsEntry("TOPIC_ARN", "arn:aws:sns:us-east-1:999999999999:events");
            assertThat(resources(files, "999999999999")).isSameAs(first);
            assertThat(resources(files, "888888888888")).isNotEqualTo(first);
            files.forgetLeaseFiles();
            assertThat(resources(files, "999999999999")).isNotSameAs(first);
        }
    }

    private static List<TemplateResource> resources(DeclaredQueues files, String account) {
        return files.resourcesOfServer(Set.of(account), (declared, isDefault) -> account);
    }
}
