package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes in the section {@code lambda}. Each is reported once, at the value that is wrong. */
class LambdaMistakesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ^{name: f}                                          | add an endpoint key, or set POLYQUEUE_LAMBDA_ENDPOINT
            ^{endpoint: "http://h"}                             | requires the key "name"
            {name: ^a.b, endpoint: "http://h"}                  | at most 64 letters
            {name: f, endpoint: ^"localhost:9000"}              | must be an HTTP or HTTPS URL
            {name: f, endpoint: ^"http://u:secret@h/?a"}        | not "http://u:****@h/?a"
            {name: f, endpoint: ^"http://h/****/invocations"}   | replace it with the real URL
            {name: f, endpoint: "http://h", concurrency: ^0}    | concurrency must be from 1 to 1000, not 0
            {name: f, endpoint: "http://h", Timeout: ^3s}       | Timeout must be a whole number
            {name: f, endpoint: "http://h", Timeout: ^5401}     | from 1 to 5400
            {name: f, endpoint: "http://h", ^timeout: 3}        | did you mean "Timeout"?
            {name: f, endpoint: "http://h", allowEmptyAnswer: ^1} | must be true or false
            {name: f, endpoint: "http://h"}, ^{name: f, endpoint: "http://i"} | is already declared at
            """)
    void aMistakeInAFunctionIsReportedAtItsValue(String functions, String text) {
        QueueFileFixture.assertMistake(folder, "lambda: {functions: [" + functions + "]}", text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ^{BatchSize: 1}                                             | requires the key "queue"
            {queue: ^"arn:aws:sqs:us-east-1:000000000000:q"}            | queue must be a queue name
            {queue: q}, ^{queue: q}                                     | is already declared at
            {queue: q, ^StartingPosition: LATEST}                       | unknown key "StartingPosition"
            {queue: q, BatchSize: ^0}                                   | BatchSize must be from 1 to 10000, not 0
            {queue: q, BatchSize: ^[1]}                                 | must be a single value
            {queue: q, BatchSize: 11, MaximumBatchingWindowInSeconds: ^301} | must be from 0 to 300, not 301
            ^{queue: q, BatchSize: 11}                                  | must be greater than 0 if maximum batch size
            ^{queue: q.fifo, BatchSize: 11}                             | at most 10 for a FIFO queue
            ^{queue: q.fifo, MaximumBatchingWindowInSeconds: 1}         | is not supported for FIFO queues
            ^{queue: q.fifo, BatchSize: 11, ProvisionedPollerConfig: {}} | at most 10 for a FIFO queue
            {queue: q, FunctionResponseTypes: ^ReportBatchItemFailures} | must be a list
            {queue: q, FunctionResponseTypes: ^[Report]}                | may only contain ReportBatchItemFailures
            {queue: q, FilterCriteria: {^Pattern: {}}}                  | unknown key "Pattern"
            {queue: q, FilterCriteria: {Filters: [^{}]}}                | a filter requires the key "Pattern"
            {queue: q, FilterCriteria: ^{Filters: [{Pattern: {body: a}}]}} | Invalid filter pattern definition
            {queue: q, FilterCriteria: ^{Filters: [{Pattern: "{"}]}}    | Invalid filter pattern definition
            {queue: q, ScalingConfig: ^{MaximumConcurrency: 1}}         | MaximumConcurrency must be from 2 to 1000
            {queue: q, ProvisionedPollerConfig: ^{MinimumPollers: 1}}   | MinimumPollers must be from 2 to 200, not 1
            {queue: q, ProvisionedPollerConfig: {^PollerGroupName: g}}  | unknown key "PollerGroupName"
            {queue: q, MetricsConfig: ^{Metrics: [KafkaMetrics]}}       | may only contain EventCount
            {queue: q, Tags: ^{"": x}}                                  | between 1 and 128 characters
            """)
    void aMistakeInATriggerIsReportedAtItsValue(String triggers, String text) {
        QueueFileFixture.assertMistake(
                folder, "lambda: {functions: [{name: f, endpoint: \"http://h\", triggers: [" + triggers + "]}]}", text);
    }

    @Test
    void theSettingGivesAFunctionItsEndpoint() {
        String file = QueueFileFixture.file(folder, "q.yaml", "lambda: {functions: [{name: f}]}")
                .toString();

        assertThatCode(() -> QueueFileFixture.read(file, "polyqueue.lambda.endpoint=http://h")
                        .close())
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> QueueFileFixture.read(file, "polyqueue.lambda.endpoint=h:1")
                        .close())
                .hasStackTraceContaining("polyqueue.lambda.endpoint must be an HTTP or HTTPS URL");
    }
}
