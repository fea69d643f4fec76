package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applying a declaration does not load its neighbors. */
class LargeFilesIT extends RestartFixture {

    private static final int DECLARATIONS = 60;

    /** Loading all neighbors each time would make it at least half of {@link #DECLARATIONS}. */
    private static final int MAX_ROWS_EACH = 15;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sns: {topics: [{name: t, subscriptions: [%s]}]} | {queue: q%d, RawMessageDelivery: FLAG}
            mns: {topics: [{name: t, subscriptions: [%s]}]} | {name: s%d, Endpoint: "mail:x", FilterTag: FLAG}
            {sqs: {queues: [{name: q}]}, lambda: {functions: [%s]}} | {name: f%d, triggers: [{queue: q, Enabled: false, Tags: {a: FLAG}}]}
            oci: {compartmentId: c, queues: [%s]} | {displayName: q%d, freeformTags: {a: "FLAG"}}
            """)
    void creatingChangingAndRemovingLoadFewRowsForEachDeclaration(String file, String declaration) {
        String all = file.formatted(IntStream.range(0, DECLARATIONS)
                .mapToObj(declaration::formatted)
                .collect(Collectors.joining(", ")));
        Statistics hibernate = server.bean(EntityManagerFactory.class)
                .unwrap(SessionFactory.class)
                .getStatistics();
        hibernate.setStatisticsEnabled(true);
        try {
            server.withoutJobs(() -> {
                for (String text :
                        List.of(all.replace("FLAG", "false"), all.replace("FLAG", "true"), file.formatted(""))) {
                    hibernate.clear();
                    startWith("shop=" + file("q.yaml", text));
                    assertThat(hibernate.getEntityLoadCount()).isLessThan(DECLARATIONS * MAX_ROWS_EACH);
                }
            });
        } finally {
            hibernate.setStatisticsEnabled(false);
        }
    }
}
