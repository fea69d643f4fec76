package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.lambda.provisioning.LambdaSection;
import dev.polyqueue.api.aws.sns.provisioning.SnsSection;
import dev.polyqueue.api.aws.sqs.provisioning.SqsSection;
import dev.polyqueue.api.mns.provisioning.MnsSection;
import dev.polyqueue.api.oci.provisioning.OciSection;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicListing;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesServerPair;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.StandardEnvironment;

/** Several nodes that start at the same time with the same file. */
@Slow
@UsesServerPair
class StartsTogetherIT {

    private static final int NODES = 2;

    @Test
    void nodesThatStartTogetherCreateEachQueueOnce() throws Exception {
        TestServer one = ServerPair.first();
        TestServer other = ServerPair.second();
        List<String> made = Collections.synchronizedList(new ArrayList<>());
        CyclicBarrier together = new CyclicBarrier(NODES);
        ExecutorService starts = Executors.newFixedThreadPool(NODES);
        try {
            List<Future<Problems>> results = new ArrayList<>();
            for (TestServer node : List.of(one, other)) {
                results.add(starts.submit(() -> apply(node, together, made)));
            }
            for (Future<Problems> result : results) {
                assertThat(result.get().lines()).isEmpty();
            }
            assertMappingsAreShared(one, other);
        } finally {
            starts.shutdownNow();
        }
        assertThat(made).doesNotHaveDuplicates().hasSize(17);
    }

    /** The other server's listener fails at first, as during an outage of the database, and must be called again. */
    private static void assertMappingsAreShared(TestServer one, TestServer other) {
        FunctionRegistry registry = other.bean(FunctionRegistry.class);
        await().until(() -> registry.current().mappings().size() == 1);
        AtomicInteger calls = new AtomicInteger();
        registry.onChange((functions, affected) -> {
            if (functions.mappings().isEmpty() && calls.incrementAndGet() == 1) {
                throw new IllegalStateException("injected");
            }
        });

        one.bean(FunctionService.class)
                .deleteMapping(registry.current().mappings().get(0).id());

        await().until(() -> calls.get() > 1);
    }

    private static Problems apply(TestServer node, CyclicBarrier together, List<String> made) throws Exception {
        Problems problems = new Problems();
        Reconciler report = new Reconciler(FileChanges.UNRECORDED, false, step -> made.add(step.sentence()));
        EngineServices parts = new EngineServices(
                node.bean(QueueService.class),
                node.bean(TopicService.class),
                node.bean(ClockRegistry.class),
                node.beans());
        parts.topics().list(new TopicListing(Provider.ALIBABA, "", "", "", null, 1)); // initializes JPA first
        List<Declarations> declared = declared(problems);
        assertThat(FileCheck.run(declared, parts, FileChanges.UNRECORDED)
                        .problems()
                        .lines())
                .isEmpty();
        for (Declarations part : declared) {
            together.await(1, TimeUnit.MINUTES);
            part.apply(parts, report, problems);
        }
        return problems;
    }

    private static List<Declarations> declared(Problems problems) {
        Value value = new YamlFile("q.yaml", problems).read(DocumentedExamples.yaml());
        Section file = new Section(
                Objects.requireNonNull(value),
                "the file",
                List.of("name", "sqs", "sns", "lambda", "oci", "mns"),
                problems);
        ApiSettings settings = new ApiSettings(new StandardEnvironment());
        return List.of(new SqsSection(), new SnsSection(), new LambdaSection(), new OciSection(), new MnsSection())
                .stream()
                .map(part -> part.read(
                        List.of(Objects.requireNonNull(file.value(part.key()))),
                        settings,
                        AccountMapping.AS_DECLARED,
                        problems))
                .toList();
    }
}
