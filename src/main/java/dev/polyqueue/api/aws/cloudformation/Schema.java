package dev.polyqueue.api.aws.cloudformation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that CloudFormation and SAM define for the resources that are emulated. AWS keeps adding more.
 *
 * @see <a href="https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/">CloudFormation's reference</a>
 */
final class Schema {

    static final List<String> SECTIONS = words("""
            AWSTemplateFormatVersion Conditions Description Globals Hooks Mappings Metadata Outputs Parameters Resources
            Rules Transform""");
    static final List<String> PARAMETER = words("""
            Type Default Description AllowedPattern AllowedValues ConstraintDescription MaxLength MaxValue MinLength
            MinValue NoEcho""");
    static final List<String> OUTPUT = words("Value Export Condition Description");

    /** The keys beside a resource's {@code Properties}. */
    static final List<String> ATTRIBUTES = words("""
            Type Properties Condition Connectors CreationPolicy DeletionPolicy DependsOn Description IgnoreGlobals
            Metadata UpdatePolicy UpdateReplacePolicy Version""");

    static final List<String> QUEUE = words("""
            QueueName Tags KmsMasterKeyId ContentBasedDeduplication DeduplicationScope DelaySeconds FifoQueue
            FifoThroughputLimit KmsDataKeyReusePeriodSeconds MaximumMessageSize MessageRetentionPeriod
            ReceiveMessageWaitTimeSeconds RedriveAllowPolicy RedrivePolicy SqsManagedSseEnabled VisibilityTimeout""");
    static final List<String> TOPIC = words("""
            TopicName Tags KmsMasterKeyId Subscription ArchivePolicy ContentBasedDeduplication DataProtectionPolicy
            DeliveryStatusLogging DisplayName FifoThroughputScope FifoTopic MaximumMessageSize SignatureVersion
            TracingConfig""");
    static final List<String> SUBSCRIPTION = words("""
            TopicArn Protocol Endpoint DeliveryPolicy FilterPolicy FilterPolicyScope RawMessageDelivery RedrivePolicy
            Region ReplayPolicy SubscriptionRoleArn""");

    private static final List<String> TRIGGER = words("""
            Tags KmsKeyArn BatchSize Enabled FilterCriteria FunctionResponseTypes MaximumBatchingWindowInSeconds
            MetricsConfig ProvisionedPollerConfig ScalingConfig""");

    /** The properties of an event source mapping for SQS. */
    static final List<String> MAPPING = join(words("EventSourceArn FunctionName"), TRIGGER);

    private static final List<String> MAPPING_OF_OTHER_SOURCES = words("""
            AmazonManagedKafkaEventSourceConfig BisectBatchOnFunctionError DestinationConfig DocumentDBEventSourceConfig
            LoggingConfig MaximumRecordAgeInSeconds MaximumRetryAttempts ParallelizationFactor Queues
            SelfManagedEventSource SelfManagedKafkaEventSourceConfig SourceAccessConfigurations StartingPosition
            StartingPositionTimestamp Topics TumblingWindowInSeconds""");

    private static final List<String> ANY_FUNCTION = words("""
            FunctionName Timeout Environment Architectures CapacityProviderConfig CodeSigningConfigArn Description
            DurableConfig EphemeralStorage FileSystemConfigs FunctionScalingConfig Handler ImageConfig KmsKeyArn Layers
            LoggingConfig MemorySize PackageType PublishToLatestPublished RecursiveLoop ReservedConcurrentExecutions
            Role Runtime RuntimeConfig RuntimeManagementConfig SnapStart Tags TenancyConfig VpcConfig
            AcceleratorConfig""");
    static final List<String> SAM_FUNCTION = join(ANY_FUNCTION, words("""
            Events AssumeRolePolicyDocument AutoPublishAlias AutoPublishAliasAllProperties AutoPublishCodeSha256 CodeUri
            DeadLetterQueue DeploymentPreference EventInvokeConfig FunctionUrlConfig ImageUri InlineCode
            PermissionsBoundary Policies PropagateTags ProvisionedConcurrencyConfig RolePath SourceKMSKeyArn Tracing
            VersionDeletionPolicy VersionDescription"""));

    /** The properties of each type that is read. */
    static final Map<String, List<String>> TYPES = Map.ofEntries(
            Map.entry(Resource.QUEUE, QUEUE),
            Map.entry(Resource.QUEUE_POLICY, words("Queues PolicyDocument")),
            Map.entry(Resource.QUEUE_INLINE_POLICY, words("Queue PolicyDocument")),
            Map.entry(Resource.TOPIC, TOPIC),
            Map.entry(Resource.TOPIC_POLICY, words("Topics PolicyDocument")),
            Map.entry(Resource.TOPIC_INLINE_POLICY, words("TopicArn PolicyDocument")),
            Map.entry(Resource.SUBSCRIPTION, SUBSCRIPTION),
            Map.entry(Resource.MAPPING, join(MAPPING, MAPPING_OF_OTHER_SOURCES)),
            Map.entry(Resource.FUNCTION, join(ANY_FUNCTION, words("Code DeadLetterConfig TracingConfig"))),
            Map.entry(Resource.SAM_FUNCTION, SAM_FUNCTION),
            Map.entry(Resource.PERMISSION, words("""
                    Action EventSourceToken FunctionName FunctionUrlAuthType InvokedViaFunctionUrl Principal
                    PrincipalOrgID SourceAccount SourceArn""")),
            Map.entry(SamTransform.CONNECTOR, words("Source Destination Permissions")));

    static final List<String> EVENT_TYPES = words("""
            SQS SNS AlexaSkill Api CloudWatchEvent CloudWatchLogs Cognito DocumentDB DynamoDB EventBridgeRule HttpApi
            IoTRule Kinesis MQ MSK S3 Schedule ScheduleV2 SelfManagedKafka""");

    /** The properties of each type of event that is read. The first is required, and no other type has it. */
    static final Map<String, List<String>> EVENTS = Map.of(
            "SQS", join(words("Queue"), TRIGGER),
            "SNS", words("Topic FilterPolicy FilterPolicyScope RedrivePolicy Region SqsSubscription"));

    static final List<String> SQS_SUBSCRIPTION = words("QueueArn QueueUrl BatchSize Enabled QueuePolicyLogicalId");

    /** Names that users put in the wrong place, and that AWS is unlikely to give to a new property. */
    private static final Set<String> MISPLACED = Set.copyOf(words("""
            Condition Connectors DeletionPolicy DependsOn Events IgnoreGlobals Metadata Name Properties
            UpdateReplacePolicy Variables"""));

    private static final Set<String> ALL_PROPERTIES = Stream.of(TYPES.values(), EVENTS.values())
            .flatMap(lists -> lists.stream().flatMap(List::stream))
            .collect(Collectors.toUnmodifiableSet());

    private static final Pattern PROPERTY_NAME = Pattern.compile("[A-Z][A-Za-z0-9]*");

    private Schema() {}

    /** Whether AWS could have given this name to a property since these lists were written. */
    static boolean mayBeNew(String name) {
        return PROPERTY_NAME.matcher(name).matches() && !MISPLACED.contains(name) && !ALL_PROPERTIES.contains(name);
    }

    static List<String> words(String text) {
        return List.of(text.split("\\s+"));
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
