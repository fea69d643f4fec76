package dev.polyqueue.api.aws.lambda.conformance;

import static dev.polyqueue.api.aws.lambda.conformance.Management.assertError;
import static dev.polyqueue.api.aws.lambda.conformance.Management.assertInvalid;
import static dev.polyqueue.api.aws.lambda.conformance.Management.assertNotFound;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static software.amazon.awssdk.services.lambda.model.FunctionResponseType.REPORT_BATCH_ITEM_FAILURES;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingRequest;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingResponse;
import software.amazon.awssdk.services.lambda.model.EventSourceMappingConfiguration;
import software.amazon.awssdk.services.lambda.model.Filter;
import software.amazon.awssdk.services.lambda.model.GetEventSourceMappingResponse;
import software.amazon.awssdk.services.lambda.model.ListEventSourceMappingsRequest;
import software.amazon.awssdk.services.lambda.model.ListEventSourceMappingsResponse;
import software.amazon.awssdk.services.lambda.model.ProvisionedPollerConfig;

class MappingApiIT {

    private static final Filter ORDERS =
            Filter.builder().pattern("{\"body\": {\"kind\": [\"order\"]}}").build();

    private final Management lambda = Management.newAccount();
    private final LambdaClient client = lambda.client();

    @Test
    @Contract(value = "6", evidence = Evidence.DOCUMENTED)
    void aNewMappingHasTheDefaults() {
        String queue = lambda.aws().queue();

        CreateEventSourceMappingResponse created = lambda.create(queue, "billing");
        GetEventSourceMappingResponse mapping = lambda.get(created.uuid());

        assertThat(created.sdkHttpResponse().statusCode()).isEqualTo(202);
        assertThat(created.state()).isEqualTo("Creating");
        assertThat(mapping.state()).isEqualTo("Enabled");
        assertThat(mapping.stateTransitionReason()).isEqualTo("USER_INITIATED");
        assertThat(mapping.eventSourceMappingArn())
                .isEqualTo(lambda.arn("event-source-mapping:" + UUID.fromString(created.uuid())));
        assertThat(mapping.eventSourceArn()).isEqualTo(queue);
        assertThat(mapping.functionArn()).isEqualTo(lambda.arn("function:billing"));
        assertThat(mapping.lastModified()).isCloseTo(Instant.now(), within(10, ChronoUnit.MINUTES));
        assertThat(mapping.batchSize()).isEqualTo(10);
        assertThat(mapping.maximumBatchingWindowInSeconds()).isZero();
        assertThat(mapping.functionResponseTypes()).isEmpty();
        assertThat(mapping.filterCriteria()).isNull();
        assertThat(mapping.scalingConfig()).isNull();
    }

    @Test
    @Contract(value = "6", evidence = Evidence.RECORDED)
    void creatingADisabledMappingReturnsDisabledAndEnablingItReturnsEnabling() {
        CreateEventSourceMappingResponse created = lambda.create(request -> request.enabled(false));

        assertThat(created.state()).isEqualTo("Disabled");
        assertThat(lambda.get(created.uuid()).state()).isEqualTo("Disabled");
        assertThat(setEnabled(created.uuid(), true)).isEqualTo("Enabling");
        assertThat(lambda.get(created.uuid()).state()).isEqualTo("Enabled");
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void anUpdateReturnsDisablingOnlyIfItDisablesAnEnabledMapping() {
        String uuid = lambda.create(request -> {}).uuid();

        assertThat(setEnabled(uuid, true)).isEqualTo("Updating");
        assertThat(setEnabled(uuid, false)).isEqualTo("Disabling");
        assertThat(lambda.get(uuid).state()).isEqualTo("Disabled");
        assertThat(setEnabled(uuid, false)).isEqualTo("Updating");
    }

    /** Returns the state in the response. */
    private String setEnabled(String uuid, boolean enabled) {
        return client.updateEventSourceMapping(request -> request.uuid(uuid).enabled(enabled))
                .state();
    }

    private String createWithAllMembers() {
        return lambda.create(request -> request.enabled(false)
                        .batchSize(10_000)
                        .maximumBatchingWindowInSeconds(300)
                        .functionResponseTypes(REPORT_BATCH_ITEM_FAILURES)
                        .filterCriteria(criteria -> criteria.filters(ORDERS))
                        .scalingConfig(scaling -> scaling.maximumConcurrency(2))
                        .kmsKeyArn("arn:aws:kms:eu-central-1:000000000000:key/1")
                        .metricsConfig(metrics -> metrics.metricsWithStrings("EventCount")))
                .uuid();
    }

    @Test
    @Contract(value = "6", evidence = Evidence.OBSERVED)
    void anUpdateChangesOnlyTheMembersThatItContains() {
        String uuid = createWithAllMembers();
        Instant created = lambda.get(uuid).lastModified();
        lambda.aws().advanceClock(Duration.ofHours(1));

        var updated =
                client.updateEventSourceMapping(request -> request.uuid(uuid).batchSize(20));
        GetEventSourceMappingResponse mapping = lambda.get(uuid);

        assertThat(updated.sdkHttpResponse().statusCode()).isEqualTo(202);
        assertThat(updated.state()).isEqualTo("Updating");
        assertThat(updated.batchSize()).isEqualTo(20);
        assertThat(mapping.batchSize()).isEqualTo(20);
        assertThat(mapping.lastModified()).isAfter(created.plus(Duration.ofMinutes(59)));
        assertThat(mapping.state()).isEqualTo("Disabled");
        assertThat(mapping.maximumBatchingWindowInSeconds()).isEqualTo(300);
        assertThat(mapping.functionResponseTypes()).containsExactly(REPORT_BATCH_ITEM_FAILURES);
        assertThat(mapping.filterCriteria().filters()).containsExactly(ORDERS);
        assertThat(mapping.scalingConfig().maximumConcurrency()).isEqualTo(2);
        assertThat(mapping.kmsKeyArn()).endsWith(":key/1");
        assertThat(mapping.metricsConfig().metricsAsStrings()).containsExactly("EventCount");
    }

    @Test
    @Contract(value = "6", evidence = Evidence.OBSERVED)
    void anEmptyStructureOrListRemovesAMember() {
        String uuid = createWithAllMembers();

        client.updateEventSourceMapping(request -> request.uuid(uuid)
                .enabled(true)
                .filterCriteria(criteria -> {})
                .scalingConfig(scaling -> {})
                .functionResponseTypes(List.of()));

        GetEventSourceMappingResponse mapping = lambda.get(uuid);
        assertThat(mapping.state()).isEqualTo("Enabled");
        assertThat(mapping.filterCriteria()).isNull();
        assertThat(mapping.scalingConfig()).isNull();
        assertThat(mapping.functionResponseTypes()).isEmpty();
    }

    @Test
    @Contract(value = "6", evidence = Evidence.DOCUMENTED)
    void aDeletedMappingIsNotFound() {
        String uuid = lambda.create(request -> {}).uuid();

        var deleted = client.deleteEventSourceMapping(request -> request.uuid(uuid));

        assertThat(deleted.sdkHttpResponse().statusCode()).isEqualTo(202);
        assertThat(deleted.state()).isEqualTo("Deleting");
        assertThat(deleted.uuid()).isEqualTo(uuid);
        assertUnknown(client, uuid);
        assertUnknown(client, "no-uuid");
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void aMappingBelongsToOneAccountAndRegion() {
        String uuid = lambda.create(request -> {}).uuid();

        assertUnknown(Management.newAccount().client(), uuid);
        assertUnknown(Management.client(lambda.aws().server, lambda.aws().account, "us-west-2"), uuid);
        assertThat(Management.uuids(client)).containsExactly(uuid);
    }

    private static void assertUnknown(LambdaClient caller, String uuid) {
        assertNotFound(() -> caller.getEventSourceMapping(request -> request.uuid(uuid)));
        assertNotFound(() -> caller.updateEventSourceMapping(request -> request.uuid(uuid)));
        assertNotFound(() -> caller.deleteEventSourceMapping(request -> request.uuid(uuid)));
        assertThat(Management.uuids(caller)).isEmpty();
    }

    @Test
    @Contract(value = "4", evidence = Evidence.ASSUMED)
    void aMappingOutlivesItsQueue() {
        CreateEventSourceMappingResponse created = lambda.create(request -> {});
        lambda.aws().deleteQueue(created.eventSourceArn());

        client.updateEventSourceMapping(request -> request.uuid(created.uuid()).enabled(false));

        assertThat(lambda.get(created.uuid()).state()).isEqualTo("Disabled");
    }

    @Test
    @Contract(value = "6", evidence = Evidence.DOCUMENTED)
    void aFunctionIsIdentifiedByNameOrByFullOrPartialArn() {
        String arn = lambda.arn("function:billing");

        for (String name : List.of("billing", arn, lambda.aws().account + ":function:billing")) {
            assertThat(lambda.create(request -> request.functionName(name)).functionArn())
                    .isEqualTo(arn);
        }
        assertThat(lambda.create(request -> request.functionName("billing:live"))
                        .functionArn())
                .isEqualTo(arn + ":live");
    }

    @Test
    @Contract(value = "6", evidence = Evidence.REPORTED)
    void thereIsOnlyOneMappingPerQueueAndFunction() {
        String queue = lambda.aws().queue();
        String first = lambda.create(queue, "billing").uuid();
        String other = lambda.create(queue, "reports").uuid();
        String conflict =
                ("An event source mapping with SQS arn (\" %s \") and function (\" billing \") already exists. "
                                + "Please update or delete the existing mapping with UUID %s")
                        .formatted(queue, first);

        assertError(409, "ResourceConflictException", () -> lambda.create(queue, "billing"))
                .isEqualTo(conflict);
        assertError(
                        409,
                        "ResourceConflictException",
                        () -> client.updateEventSourceMapping(
                                request -> request.uuid(other).functionName("billing")))
                .isEqualTo(conflict);

        client.updateEventSourceMapping(request -> request.uuid(other).functionName("audit"));
        assertThat(lambda.get(other).functionArn()).isEqualTo(lambda.arn("function:audit"));
    }

    @Test
    @Contract(value = "6", evidence = Evidence.DOCUMENTED)
    void aFifoQueueCanHaveAWindowAndLargeBatchesOnlyInProvisionedMode() {
        String fifo = lambda.aws().queue(Map.of("FifoQueue", "true"));
        String uuid = lambda.create(request -> request.eventSourceArn(fifo)
                        .provisionedPollerConfig(pollers -> pollers.maximumPollers(2))
                        .batchSize(10_000)
                        .maximumBatchingWindowInSeconds(300))
                .uuid();

        assertInvalid(() -> client.updateEventSourceMapping(
                        request -> request.uuid(uuid).provisionedPollerConfig(none -> {})))
                .isEqualTo("Batching window is not supported for FIFO queues");
        assertInvalid(() -> client.updateEventSourceMapping(request ->
                        request.uuid(uuid).provisionedPollerConfig(none -> {}).maximumBatchingWindowInSeconds(0)))
                .contains("at most 10 for a FIFO queue");
        assertInvalid(() -> client.updateEventSourceMapping(
                        request -> request.uuid(uuid).maximumBatchingWindowInSeconds(0)))
                .startsWith("Maximum batch window in seconds must be greater than 0");
        assertThat(lambda.get(uuid).batchSize()).isEqualTo(10_000);
    }

    @Test
    @Contract(value = "6", evidence = Evidence.DOCUMENTED)
    void aQueueHasItsOwnRangesOfPollersAndNoneOfKafkasOptions() {
        String uuid = lambda.create(request -> request.provisionedPollerConfig(
                                pollers -> pollers.minimumPollers(200).maximumPollers(10_000))
                        .metricsConfig(metrics -> metrics.metricsWithStrings("EventCount")))
                .uuid();

        Map.<String, Consumer<ProvisionedPollerConfig.Builder>>of(
                        "MinimumPollers must be from 2 to 200, not 1", pollers -> pollers.minimumPollers(1),
                        "MinimumPollers must be from 2 to 200, not 201", pollers -> pollers.minimumPollers(201),
                        "MaximumPollers must be from 2 to 10000, not 1", pollers -> pollers.maximumPollers(1),
                        "Unsupported PollerGroupName", pollers -> pollers.pollerGroupName("shared"))
                .forEach((reason, pollers) -> {
                    assertInvalid(() -> lambda.create(request -> request.provisionedPollerConfig(pollers)))
                            .startsWith(reason);
                    assertInvalid(() -> client.updateEventSourceMapping(
                                    request -> request.uuid(uuid).provisionedPollerConfig(pollers)))
                            .startsWith(reason);
                });
        for (String metric : List.of("ErrorCount", "KafkaMetrics")) {
            assertInvalid(() -> lambda.create(
                            request -> request.metricsConfig(metrics -> metrics.metricsWithStrings(metric))))
                    .contains("may only contain EventCount");
        }

        assertThat(Management.uuids(client)).containsExactly(uuid);
        assertThat(lambda.get(uuid).provisionedPollerConfig().minimumPollers()).isEqualTo(200);
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void theMinimumOfPollersCanEqualTheMaximumButNotExceedIt() {
        assertInvalid(() -> lambda.create(request -> request.provisionedPollerConfig(
                        pollers -> pollers.minimumPollers(3).maximumPollers(2))))
                .isEqualTo("MinimumPollers must not exceed MaximumPollers");

        String uuid = lambda.create(request -> request.provisionedPollerConfig(
                        pollers -> pollers.minimumPollers(2).maximumPollers(2).pollerGroupName("")))
                .uuid();

        assertThat(lambda.get(uuid).provisionedPollerConfig().maximumPollers()).isEqualTo(2);
    }

    @Test
    @Contract(value = "6", evidence = Evidence.REPORTED)
    void aLargeBatchNeedsAWindowWhichAFifoQueueCannotHaveByDefault() {
        String needsWindow =
                "Maximum batch window in seconds must be greater than 0 if maximum batch size is greater than 10";
        String fifo = lambda.aws().queue(Map.of("FifoQueue", "true"));
        String uuid = createWithAllMembers();

        assertInvalid(() -> lambda.create(request -> request.batchSize(11))).isEqualTo(needsWindow);
        assertInvalid(() -> client.updateEventSourceMapping(
                        request -> request.uuid(uuid).maximumBatchingWindowInSeconds(0)))
                .isEqualTo(needsWindow);
        assertInvalid(() ->
                        lambda.create(request -> request.eventSourceArn(fifo).maximumBatchingWindowInSeconds(1)))
                .isEqualTo("Batching window is not supported for FIFO queues");
        assertThat(lambda.get(uuid).maximumBatchingWindowInSeconds()).isEqualTo(300);
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void invalidMembersCreateNothing() {
        String queue = lambda.aws().queue();
        Stream.<Consumer<CreateEventSourceMappingRequest.Builder>>of(
                        request -> request.batchSize(0),
                        request -> request.batchSize(10_001).maximumBatchingWindowInSeconds(1),
                        request -> request.maximumBatchingWindowInSeconds(301),
                        request -> request.scalingConfig(scaling -> scaling.maximumConcurrency(1)),
                        request -> request.scalingConfig(scaling -> scaling.maximumConcurrency(1_001)),
                        request -> request.functionResponseTypesWithStrings("Other"),
                        request -> request.filterCriteria(criteria -> criteria.filters(filter -> filter.pattern("{"))),
                        request -> request.filterCriteria(criteria -> criteria.filters(filter -> {})),
                        request ->
                                request.filterCriteria(criteria -> criteria.filters(Collections.nCopies(11, ORDERS))),
                        request -> request.startingPosition("LATEST"),
                        request -> request.maximumRetryAttempts(1),
                        request -> request.topics("orders"),
                        request -> request.tags(Map.of("", "empty")),
                        request -> request.functionName(null),
                        request -> request.functionName("two words"),
                        request -> request.functionName("111111111111:function:billing"),
                        request -> request.eventSourceArn(null),
                        request -> request.eventSourceArn(queue + "-missing"),
                        request -> request.eventSourceArn(queue.replace(":sqs:", ":kinesis:")),
                        request -> request.eventSourceArn(queue.replace(Sns.REGION, "us-west-2")),
                        request -> request.eventSourceArn(
                                Management.newAccount().aws().queue()))
                .forEach(members -> assertInvalid(() -> client.createEventSourceMapping(request ->
                        members.accept(request.functionName("billing").eventSourceArn(queue)))));

        assertThat(Management.uuids(client)).isEmpty();
    }

    @Test
    @Contract(value = "6", evidence = Evidence.ASSUMED)
    void aMappingNeedsAFunctionWithAnEndpoint() {
        Management withoutEndpoint = Management.newAccount(TestServer.shared());

        assertInvalid(() -> withoutEndpoint.create(request -> {})).contains("billing", "POLYQUEUE_LAMBDA_ENDPOINT");
    }

    @Test
    @Contract(value = "6", evidence = Evidence.DOCUMENTED)
    void aListingCanBeLimitedToAQueueAndAFunction() {
        String orders = lambda.aws().queue();
        String both = lambda.create(orders, "billing").uuid();
        String sameQueue = lambda.create(orders, "reports").uuid();
        String sameFunction = lambda.create(lambda.aws().queue(), "billing").uuid();

        assertThat(list(request -> request.eventSourceArn(orders))).containsExactlyInAnyOrder(both, sameQueue);
        assertThat(list(request -> request.functionName(lambda.arn("function:billing"))))
                .containsExactlyInAnyOrder(both, sameFunction);
        assertThat(list(request -> request.eventSourceArn(orders).functionName("billing")))
                .containsExactly(both);
        assertThat(list(request -> request.eventSourceArn(orders.replace(Sns.REGION, "us-west-2"))))
                .isEmpty();
    }

    private List<String> list(Consumer<ListEventSourceMappingsRequest.Builder> request) {
        return client.listEventSourceMappingsPaginator(request).eventSourceMappings().stream()
                .map(EventSourceMappingConfiguration::uuid)
                .toList();
    }

    @Test
    void anAccountHasAtMostAThousandMappingsAcrossAllItsRegions() {
        JdbcTemplate jdbc = lambda.aws().server.database().jdbc();
        String queue = lambda.aws().queue();
        String first = lambda.create(queue, "first").uuid();
        try {
            jdbc.update("""
                    INSERT INTO event_source_mapping
                    SELECT gen_random_uuid(), account, 'other-region-1', queue_name, 'f' || n, false, batch_size,
                      window_ms, reports_item_failures, filters, maximum_concurrency, attributes, tags, attached, modified_at
                    FROM event_source_mapping, generate_series(2, 1000) AS n WHERE id = ?::uuid
                    """, first);

            assertInvalid(() -> lambda.create(queue, "second")).contains("at most 1000 event source mappings");
            client.deleteEventSourceMapping(request -> request.uuid(first));
            assertThat(lambda.create(queue, "second").state()).isEqualTo("Creating");
        } finally {
            jdbc.update("DELETE FROM event_source_mapping WHERE account = ?", lambda.aws().account);
        }
    }

    @Test
    @Contract(value = "6", evidence = Evidence.DOCUMENTED)
    void aPageHasAtMost100Mappings() {
        String queue = lambda.aws().queue();
        List<String> all = IntStream.range(0, 101)
                .mapToObj(number -> client.createEventSourceMapping(request -> request.eventSourceArn(queue)
                                .functionName("f" + number)
                                .enabled(false))
                        .uuid())
                .toList();

        ListEventSourceMappingsResponse first = client.listEventSourceMappings(request -> request.maxItems(10_000));
        ListEventSourceMappingsResponse last = client.listEventSourceMappings(
                request -> request.marker(first.nextMarker()).maxItems(1));

        assertThat(first.eventSourceMappings()).hasSize(100);
        assertThat(last.eventSourceMappings()).hasSize(1);
        assertThat(last.nextMarker()).isNull();
        assertThat(list(request -> request.maxItems(40))).containsExactlyInAnyOrderElementsOf(all);
        assertInvalid(() -> client.listEventSourceMappings(request -> request.maxItems(0)));
        assertInvalid(() -> client.listEventSourceMappings(request -> request.marker("unknown")));
    }
}
