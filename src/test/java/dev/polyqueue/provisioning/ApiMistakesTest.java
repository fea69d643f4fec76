package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The mistakes that each API reports. A snippet is one queue, whose first key is in column 1 of line 2. */
class ApiMistakesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VisibilityTimeout: 30                                | 1:17: an SQS queue requires the key "name"
            name: a\\nVisibilityTimeout: 43201                   | 3:20: VisibilityTimeout must be a whole number of seconds from 0 to 43200, not "43201"
            name: a\\nVisibilityTimeout: soon                    | 3:20: VisibilityTimeout must be a whole number of seconds from 0 to 43200, not "soon"
            name: a\\nVisibilityTimeout: [1]                     | 3:20: VisibilityTimeout must be a single value, not a list
            name: a\\nVisibilityTimeout: {a: 1}                  | 3:20: VisibilityTimeout must be a single value, not a mapping
            name: a\\nVisibilityTimeout:                         | 3:19: VisibilityTimeout has no value; set one or remove the key
            name: a\\ntags: {x: "y\\0"}                            | 3:11: x must not contain a null character
            name: a\\nfifo: true                                 | 3:1: unknown key "fifo"; did you mean "FifoQueue"?
            name: a\\nvisibility_timeout: 1                      | 3:1: unknown key "visibility_timeout"; did you mean "VisibilityTimeout"?
            name: a\\nQueueOwner: x                              | 3:1: unknown key "QueueOwner"; valid keys for an SQS queue are name, account, region, DelaySeconds, MaximumMessageSize,
            name: a.fifo                                         | 2:7: only a FIFO queue's name can end with .fifo; add FifoQueue: true
            name: a\\nFifoQueue: true                            | 2:7: a FIFO queue's name must end with .fifo; change it to a.fifo
            name: a\\nFifoQueue: sometimes                       | 3:12: FifoQueue must be true or false, not "sometimes"
            name: a.fifo\\nFifoQueue: yes                         | 3:12: FifoQueue must be true or false, not "yes"
            name: a\\nContentBasedDeduplication: true            | 3:28: ContentBasedDeduplication is only for FIFO queues; remove it, or add FifoQueue: true
            name: a.fifo\\nFifoQueue: true\\nDeduplicationScope: topic | 4:21: DeduplicationScope must be queue or messageGroup, not "topic"
            name: a.fifo\\nFifoQueue: true\\nFifoThroughputLimit: perMessageGroupId | 1:17: The perMessageGroupId value is allowed only when the value for DeduplicationScope is messageGroup
            name: a\\nKmsMasterKeyId: k\\nSqsManagedSseEnabled: true | 1:17: You can use one type of server-side encryption (SSE) at one time. You can either enable KMS SSE or SQS SSE
            name: a\\nPolicy: allow                              | 3:9: Policy is not valid JSON: Unrecognized token 'allow'
            name: a\\nPolicy: {Version: 2012-10-17}              | 3:9: Policy requires Statement
            name: a\\nPolicy: {Version: 2012}                    | 3:10: Policy.Version must be a string
            name: a\\nPolicy: {Statement: [{Effect: Permit}]}    | 3:23: Policy.Statement[0].Effect must be Allow or Deny, not "Permit"
            name: a\\nPolicy: {Statement: {Effect: Deny, Principle: "*"}} | 3:36: Policy.Statement.Principle is unknown; valid keys are Sid, Effect, Principal,
            name: a\\nPolicy: {Statement: [{Effect: Deny, Principal: {AWS: ["*", 42]}}]} | 3:60: Policy.Statement[0].Principal.AWS[1] must be a string
            name: a\\nPolicy: {Statement: [{Effect: Deny, Principal: "*", Action: "sqs:SendMessageBatch"}]} | 3:53: Policy.Statement[0].Action must be one of ChangeMessageVisibility, DeleteMessage,
            name: a\\nPolicy: '{"Statement":[{"Effect":"Permit"}]}' | 3:9: Policy.Statement[0].Effect must be Allow or Deny, not "Permit"
            name: a\\naccount: 42                                | 3:10: account must be 12 digits, not "42"
            name: a\\nregion: moon base                          | 3:9: region must consist of letters, digits and hyphens, not "moon base"
            name: a\\ntags: {"aws:x": y}                         | 3:7: Tag keys must not begin with 'aws:'. This prefix is reserved for internal use
            name: a\\ntags: [x]                                  | 3:7: tags must be a mapping, not a list
            name: a\\ntags: {x: [y]}                             | 3:11: x must be a single value, not a list
            name: a\\ndeadLetterQueue: b                         | 3:18: deadLetterQueue must be a mapping, not "b"
            name: a\\ndeadLetterQueue: {name: a, maxReceiveCount: 3} | 3:18: the dead-letter queues form a cycle: a -> a
            name: a\\ndeadLetterQueue: {name: b, maxReceiveCount: 0} | 3:18: deadLetterQueue: Invalid value for maxReceiveCount: 0, valid values are from 1 to 1000 both inclusive.
            name: a\\ndeadLetterQueue: {name: b.fifo, maxReceiveCount: 3}},{name: b.fifo, FifoQueue: true | 3:18: dead-letter queue b.fifo: Dead-letter queue must be same type of queue as the source
            name: a\\ndeadLetterQueue: {name: b, maxReceiveCount: 3}},{name: b, RedriveAllowPolicy: {redrivePermission: denyAll} | 3:18: dead-letter queue b: The dead-letter queue's redrive allow policy does not allow this
            name: a\\ncopyTo:                                    | 3:8: copyTo has no value; set one or remove the key
            name: a\\ncopyTo: [b]                                | 3:9: copyTo must be a single value, not a list
            name: a\\ncopyTo: a                                  | 3:9: copyTo must be another queue, not a itself
            name: a\\nmoveTo: b c                                | 3:9: Can only include alphanumeric characters, hyphens, or underscores. 1 to 80 in length
            name: a\\nmoveTo: b.fifo                             | 3:9: moveTo of a standard queue must be a standard queue, but b.fifo is a FIFO queue
            name: a.fifo\\nFifoQueue: true\\ncopyTo: b          | 4:9: copyTo of a FIFO queue must be a FIFO queue, but b is a standard queue
            name: a\\ncopyTo: b},{name: b, moveTo: a             | 3:9: copyTo and moveTo form a cycle: a -> b -> a
            name: a\\nRedrivePolicy: {deadLetterTargetArn: "arn:aws:sqs:mars:000000000000:b", maxReceiveCount: 3} | 3:16: dead-letter queue b: Dead-letter target must be in same region as the source
            """)
    void mistakesInSqsQueuesAreReportedWithTheirPosition(String queue, String mistake) {
        Path file =
                QueueFileFixture.file(folder, "q.yaml", "sqs: {queues: [ {\n" + queue.replace("\\n", ",\n") + "\n}]}");
        assertThat(QueueFileFixture.mistakes(file)).singleElement().asString().startsWith("q.yaml:" + mistake);
    }

    @Test
    void aQueueWithABadNameHasItsOtherMistakesReportedToo() {
        Path file = QueueFileFixture.file(folder, "q.yaml", "sqs: {queues: [{name: a b, DelaySeconds: 1000}]}");
        assertThat(QueueFileFixture.mistakes(file)).hasSize(2);
    }

    @Test
    void aCycleOfDeadLetterQueuesIsReportedOnce() {
        Path file = QueueFileFixture.file(folder, "q.yaml", """
                sqs:
                  queues:
                    - {name: into, deadLetterQueue: {name: a, maxReceiveCount: 1}}
                    - {name: a, deadLetterQueue: {name: b, maxReceiveCount: 1}}
                    - {name: b, deadLetterQueue: {name: c, maxReceiveCount: 1}}
                    - {name: c, deadLetterQueue: {name: a, maxReceiveCount: 1}}
                """);
        assertThat(QueueFileFixture.mistakes(file))
                .containsExactly("q.yaml:4:34: the dead-letter queues form a cycle: a -> b -> c -> a");
    }

    @Test
    void aCycleOfCopyToAndMoveToIsReportedOnce() {
        Path file = QueueFileFixture.file(folder, "q.yaml", """
                sqs:
                  queues:
                    - {name: into, copyTo: a, moveTo: b}
                    - {name: a, copyTo: end, moveTo: b}
                    - {name: b, copyTo: c, moveTo: end}
                    - {name: c, copyTo: a}
                    - {name: end}
                """);
        assertThat(QueueFileFixture.mistakes(file))
                .containsExactly("q.yaml:4:38: copyTo and moveTo form a cycle: a -> b -> c -> a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            compartmentId: c                                     | 1:17: an OCI queue requires the key "displayName"
            displayName: a                                       | 1:17: an OCI queue requires the key "compartmentId"
            displayName: a,\\ncompartmentId: ""                  | 3:16: compartmentId must have 1 to 255 characters, not 0
            displayName: a,\\nvisibilityInSeconds: 0             | 3:22: visibilityInSeconds must be from 1 to 43200, not 0
            displayName: a,\\nvisibilityInSeconds: "30s"         | 3:22: visibilityInSeconds must be an integer
            displayName: a,\\nretentionInSeconds: 9              | 3:21: retentionInSeconds must be from 10 to 604800, not 9
            displayName: a,\\nretention: 9                       | 3:1: unknown key "retention"; did you mean "retentionInSeconds"?
            displayName: a,\\nfreeformTags: {a: 1}               | 3:15: a must be a string
            displayName: a,\\ndefinedTags: {a: 1}                | 3:14: a must be a JSON object
            displayName: a,\\ncapabilities: [{type: GROUPS}]     | 3:15: Unknown capability: GROUPS
            displayName: a,\\ncapabilities: [{type: LARGE_MESSAGES, typ: x}] | 3:39: unknown key "typ"; did you mean "type"?
            displayName: a,\\nconsumerGroups: [{displayName: g}] | 3:17: consumer groups must be enabled on the queue; add capabilities: [{type: CONSUMER_GROUPS}]
            displayName: a,\\nqueueType: fifo | 3:12: queueType must be STANDARD or FIFO
            displayName: a,\\nqueueType: fifo, fifoConfig: {} | 3:12: queueType must be STANDARD or FIFO
            displayName: a,\\nfifoConfig: {} | 3:13: only a FIFO queue has a fifoConfig; add queueType: FIFO
            displayName: a,\\nfifoConfig: {}, queueType: STANDARD | 3:13: only a FIFO queue has a fifoConfig
            displayName: a,\\nqueueType: FIFO,\\nfifoConfig: 1 | 4:13: fifoConfig must be a JSON object
            displayName: a,\\nqueueType: FIFO,\\nfifoConfig: {window: 1} | 4:14: unknown key "window"; did you mean "deduplicationWindowSeconds"?
            displayName: a,\\nqueueType: FIFO, fifoConfig: {\\nisContentBasedDedupEnabled: yes} | 4:29: isContentBasedDedupEnabled must be
            displayName: a,\\nqueueType: FIFO, fifoConfig: {\\ndeduplicationWindowSeconds: 4294967297} | 4:29: deduplicationWindowSeconds must be an integer from 1 to 604800
            displayName: a,\\nqueueType: FIFO, fifoConfig: {\\ndeduplicationWindowSeconds: null} | 4:29: deduplicationWindowSeconds must be an integer
            displayName: a,\\nqueueType: FIFO, fifoConfig: {\\nmaxInflightPerChannel: 2} | 4:24: maxInflightPerChannel can only be 1
            displayName: a,\\nqueueType: FIFO,\\ncapabilities: [{type: CONSUMER_GROUPS}] | 4:15: A FIFO queue has no consumer groups; remove the capability
            displayName: a,\\nqueueType: FIFO,\\nconsumerGroups: [{displayName: g}] | 4:17: a FIFO queue has no consumer groups; remove them
            """)
    void mistakesInOciQueuesAreReportedWithTheirPosition(String queue, String mistake) {
        String end = mistake.contains("compartmentId") ? "}]}" : "}], compartmentId: c}";
        Path file = QueueFileFixture.file(
                folder, "q.yaml", "oci: {queues: [ {\n" + queue.replace("\\n", "\n") + "\n" + end);
        assertThat(QueueFileFixture.mistakes(file)).singleElement().asString().startsWith("q.yaml:" + mistake);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            filter: ":a"                                         | 1:1: an OCI consumer group requires the key "displayName"
            displayName: g,\\nfilter: ":amount >="               | 3:9: Invalid filter at column 11: expected
            displayName: g,\\nfilter: "x = 1"                    | 3:9: Invalid filter at column 1: expected
            displayName: g,\\ndeadLetterQueueDeliveryCount: 21   | 3:31: deadLetterQueueDeliveryCount must be from 0 to 20, not 21
            displayName: g,\\nisEnabled: 1                       | 3:12: isEnabled must be true or false
            displayName: g,\\nenabled: true                      | 3:1: unknown key "enabled"; did you mean "isEnabled"?
            displayName: primary consumer GROUP                  | 1:1: the name Primary Consumer Group is used by the primary consumer group; choose another name
            displayName: g},{displayName: G                      | 2:17: the consumer group G in this queue is already declared at q.yaml:1:1
            """)
    void mistakesInOciConsumerGroupsAreReportedWithTheirPosition(String group, String mistake) {
        String text = "{displayName: a, compartmentId: c, capabilities: [{type: CONSUMER_GROUPS}], consumerGroups: [";
        Path file = QueueFileFixture.file(
                folder, "q.yaml", "oci: {queues: [" + text + "{\n" + group.replace("\\n", "\n") + "\n}]}]}");
        String column = Integer.toString(("oci: {queues: [" + text).length() + 1);
        assertThat(QueueFileFixture.mistakes(file))
                .singleElement()
                .asString()
                .startsWith(
                        "q.yaml:" + mistake.replace("1:1:", "1:" + column + ":").replace("1:1 ", "1:" + column + " "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            queues: [{DelaySeconds: 1}]                          | 2:10: an MNS queue requires the key "name"
            queues: [{name: a_b}]                                | 2:17: The queue name you provided is invalid. QueueName should start with alpha and contain only alpha, digit or -
            queues: [{name: a, DelaySeconds: 604801}]            | 2:34: The value of DelaySeconds should between 0 and 604800 seconds
            queues: [{name: a, LoggingEnabled: maybe}]           | 2:36: LoggingEnabled must be True or False
            queues: [{name: a, QueueType: ordered}]              | 2:31: QueueType must be normal or fifo, not ordered
            queues: [{name: a, DlqPolicy: {MaxReceiveCount: 1}}] | 2:31: A DlqPolicy that is enabled needs a DeadLetterTargetQueue
            queues: [{name: a, DlqPolicy: {DeadLetterTargetQueue: a, MaxReceiveCount: 1}}] | 2:31: A queue cannot be its own DeadLetterTargetQueue
            queues: [{name: a, account: me}]                     | 2:29: account must be 1 to 20 digits, not "me"
            queues: [{name: a, region: Here}]                    | 2:28: region must consist of lowercase letters, digits and hyphens, not "Here"
            queues: [{name: a}, {name: a}]                       | 2:21: the queue a in this account and region is already declared at q.yaml:2:10
            topics: [{name: t}, {name: t}]                       | 2:21: the topic t in this account and region is already declared at q.yaml:2:10
            topics: [{name: t, MaximumMessageSize: 1}]           | 2:40: The value of MaximumMessageSize should between 1024 and 65536 bytes
            topics: [{name: t, subscriptions: [{name: s}]}]      | 2:36: an MNS subscription requires the key "Endpoint"
            topics: [{name: t, subscriptions: [{name: s, Endpoint: somewhere}]}] | 2:56: An endpoint must look like http://host/path
            topics: [{name: t, subscriptions: [{name: s, Endpoint: "http://h/****"}]}] | 2:56: the endpoint has ****
            topics: [{name: t, subscriptions: [{name: s, Endpoint: "http://h", NotifyStrategy: NEVER}]}] | 2:84: NotifyStrategy must be BACKOFF_RETRY or EXPONENTIAL_DECAY_RETRY
            topics: [{name: t, subscriptions: [{name: s, Endpoint: "http://h", NotifyContentFormat: YAML}]}] | 2:89: NotifyContentFormat must be XML, JSON or SIMPLIFIED
            topics: [{name: t, subscriptions: [{name: s, Endpoint: "http://h", FilterTag: abcdefghijklmnopq}]}] | 2:79: FilterTag must not have more than 16 characters
            topics: [{name: t, subscriptions: [{name: s, Endpoint: "http://h"}, {name: s, Endpoint: "http://h"}]}] | 2:69: the subscription s to this topic is already declared at q.yaml:2:36
            queues: [{name: q, MaximumMessageSize: 1024}], topics: [{name: t, subscriptions: [{name: s, Endpoint: "acs:mns:::queues/q"}]}] | 2:103: The MaximumMessageSize of the queue must not be below that of the topic, 65536
            """)
    void mistakesInMnsQueuesAndTopicsAreReportedWithTheirPosition(String text, String mistake) {
        Path file = QueueFileFixture.file(folder, "q.yaml", "mns: {\n" + text + "}");
        assertThat(QueueFileFixture.mistakes(file)).singleElement().asString().startsWith("q.yaml:" + mistake);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sqs: {queues: [&a {name: a b}, *a]}",
                "oci: {compartmentId: c, queues: [&a {displayName: a, visibilityInSeconds: 0}, *a]}",
                "mns: {queues: [&a {name: a, DelaySeconds: 604801}, *a]}",
                "mns: {topics: [&a {name: t, MaximumMessageSize: 1}, *a]}",
                "mns: {topics: [{name: t, subscriptions: [&a {name: s, Endpoint: somewhere}, *a]}]}"
            })
    void aMistakeThatAYamlAliasRepeatsIsReportedOnce(String text) {
        assertThat(QueueFileFixture.mistakes(QueueFileFixture.file(folder, "q.yaml", text)))
                .hasSize(1);
    }
}
