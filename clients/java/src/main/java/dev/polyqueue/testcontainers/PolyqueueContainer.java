package dev.polyqueue.testcontainers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Ports.Binding;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.testcontainers.ReadinessWaitStrategy.ExitedException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.ContainerState;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * Runs Polyqueue and its bundled PostgreSQL in a container. The server is ready when {@link #start} returns:
 *
 * <pre>{@code
 * try (PolyqueueContainer polyqueue = new PolyqueueContainer().withQueues("queues.yaml")) {
 *     polyqueue.start();
 *     SqsClient sqs = SqsClient.builder().endpointOverride(polyqueue.sqsEndpoint())...
 *     sqs.sendMessage(message -> message.queueUrl(polyqueue.queueUrl("orders")).messageBody("Hello"));
 * }
 * }</pre>
 *
 * <p>The methods that return endpoints, credentials and queue addresses describe the default account, and throw
 * {@link IllegalStateException} unless the container is running. They and {@code @ServiceConnection} need the test
 * tools, which are on unless you turn them off. For checks, faults and the clock, pass an endpoint to
 * {@link Polyqueue#defaultAccount} or {@link Polyqueue#createAccount(URI)}.
 *
 * <p>Settings are environment variables, such as {@code withEnv("POLYQUEUE_AWS_ACCOUNT", "123456789012")}.
 *
 * <p>The server requires no keys, so its port is published only on loopback, unless Docker is on another machine or the
 * test runs in a container. To choose the address, call {@code setPortBindings(List.of("0.0.0.0::9324"))}.
 *
 * <p>The server keeps no data, and is tuned for short test runs, unless you give it a database, a data directory or a
 * volume. To keep the data across a restart of the container, or for a load test, add
 * {@code withEnv("POLYQUEUE_THROWAWAY", "false")}.
 */
public final class PolyqueueContainer extends GenericContainer<PolyqueueContainer> {

    private static final DockerImageName IMAGE = DockerImageName.parse("polyqueue");
    private static final int PORT = 9324;
    private static final Duration MAX_START = Duration.ofMinutes(5);
    private static final String QUEUES = "POLYQUEUE_QUEUES";
    private static final String VOLUME = "/var/lib/polyqueue";

    /** The settings that decide where the data goes, in any of the forms that Spring Boot accepts. */
    private static final Pattern STORAGE_SETTING = Pattern.compile(
            "(?i)(polyqueue[._](throwaway|data[._-]?dir|database[._]url)|spring[._]datasource[._]url)=\\S");

    private static final String LOOPBACK = "127.0.0.1";

    /** A directory can be read only with the right to execute it. */
    private static final int READABLE_BY_ALL = 0755;

    private int queueFiles;
    private @Nullable Polyqueue account;

    /** Uses the {@code polyqueue} image, built from this project's Dockerfile. */
    public PolyqueueContainer() {
        this(IMAGE);
    }

    /** Uses an image with a different name or tag. */
    public PolyqueueContainer(DockerImageName image) {
        super(image);
        withExposedPorts(PORT);
        withEnv("POLYQUEUE_AWS_LENIENT", "false"); // the image turns it on, but a test should fail where AWS would
        withEnv("POLYQUEUE_TEST_TOOLS", "true");
        waitingFor(new ReadinessWaitStrategy().withStartupTimeout(MAX_START));
    }

    /**
     * Adds a queue file, or a CloudFormation or SAM template, whose queues the server creates as it starts. To give a
     * template's parameters, add {@code withEnv("POLYQUEUE_AWS_TEMPLATE_PARAMETERS", "Stage=test Team=billing")}.
     *
     * @param name a class path resource or a file path, which can also be a {@code cdk.out} directory
     * @throws IllegalArgumentException if there is no such file
     */
    public PolyqueueContainer withQueues(String name) {
        String path = name.replaceFirst("^classpath:", "");
        // The name tells the server the file's format, and appears in its error messages
        String copy = "/opt/queues/" + ++queueFiles + "/" + Path.of(path).getFileName();
        String earlier = getEnvMap().get(QUEUES);
        return withCopyFileToContainer(find(path), copy).withEnv(QUEUES, earlier == null ? copy : earlier + "," + copy);
    }

    private static MountableFile find(String name) {
        try {
            return MountableFile.forClasspathResource(name, READABLE_BY_ALL);
        } catch (IllegalArgumentException _) {
            Path file = Path.of(name).toAbsolutePath();
            if (!Files.isRegularFile(file) && !Files.isRegularFile(file.resolve("manifest.json"))) {
                throw new IllegalArgumentException(
                        "The queue file " + name + " is neither on the class path nor at " + file);
            }
            return MountableFile.forHostPath(file, READABLE_BY_ALL);
        }
    }

    /** Decides last, because a user's own modifier is the usual way to mount a volume. */
    @Override
    protected void configure() {
        withCreateContainerCmdModifier(PolyqueueContainer::throwAwayUnlessStored);
        withCreateContainerCmdModifier(container -> publishOnLoopbackIfLocal(container.getHostConfig()));
    }

    /** Testcontainers names another host if Docker is remote, and the gateway if the test runs in a container. */
    private void publishOnLoopbackIfLocal(HostConfig host) {
        Ports ports = host.getPortBindings();
        if (ports != null && List.of("localhost", LOOPBACK).contains(getHost())) {
            ports.getBindings()
                    .replaceAll((_, bindings) -> all(bindings)
                            .map(PolyqueueContainer::onLoopbackByDefault)
                            .toArray(Binding[]::new));
        }
    }

    private static Binding onLoopbackByDefault(Binding binding) {
        String address = binding.getHostIp();
        return address == null || address.isEmpty() ? new Binding(LOOPBACK, binding.getHostPortSpec()) : binding;
    }

    private static void throwAwayUnlessStored(CreateContainerCmd container) {
        boolean hasSetting =
                Stream.concat(all(container.getEnv()), all(container.getCmd())).anyMatch(STORAGE_SETTING.asPredicate());
        if (!hasSetting && !hasVolume(container.getHostConfig())) {
            container.withEnv(Stream.concat(all(container.getEnv()), Stream.of("POLYQUEUE_THROWAWAY=true"))
                    .toList());
        }
    }

    private static boolean hasVolume(HostConfig host) {
        Stream<String> targets = Stream.concat(
                all(host.getBinds()).map(bind -> bind.getVolume().getPath()),
                Stream.ofNullable(host.getMounts()).flatMap(List::stream).map(Mount::getTarget));
        return targets.anyMatch(target -> target.startsWith(VOLUME))
                || all(host.getVolumesFrom()).findAny().isPresent();
    }

    private static <T> Stream<T> all(T @Nullable [] values) {
        return Stream.ofNullable(values).flatMap(Stream::of);
    }

    /** @throws ContainerLaunchException if the server refuses a setting or a queue file, with its explanation */
    @Override
    public void start() {
        try {
            super.start();
        } catch (ContainerLaunchException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof ExitedException) {
                    throw new ContainerLaunchException(cause.getMessage(), e);
                }
            }
            throw e;
        }
    }

    @Override
    public void stop() {
        try {
            super.stop();
        } finally {
            forgetAccount();
        }
    }

    /**
     * The {@code endpointOverride} for Amazon's SQS, SNS and STS clients, without a trailing slash. Queue URLs start
     * with it.
     */
    public URI sqsEndpoint() {
        return endpointOf(this);
    }

    /** The {@code endpoint} for Oracle's clients, for both queue management and messages. */
    public URI ociEndpoint() {
        return endpointOf(this);
    }

    /** The {@code accountEndpoint} for Alibaba's clients. */
    public URI mnsEndpoint() {
        return endpointOf(this);
    }

    static URI endpointOf(ContainerState container) {
        return URI.create("http://" + container.getHost() + ":" + container.getMappedPort(PORT));
    }

    /** The region of the declared SQS queues. SQS and SNS clients must use it, and MNS clients can. */
    public String region() {
        return account().region();
    }

    /** The access key for Amazon's and Alibaba's clients. */
    public String accessKeyId() {
        return account().accessKeyId();
    }

    /** The secret that goes with {@link #accessKeyId}. */
    public String secretAccessKey() {
        return account().secretAccessKey();
    }

    /** The OCID of the tenancy for Oracle's clients. */
    public String tenancyId() {
        return account().tenancyId();
    }

    /**
     * The path to an OCI SDK configuration file whose {@code DEFAULT} profile contains the tenancy and a generated key.
     * You must also set each client's {@linkplain #ociEndpoint endpoint}. The file is deleted by {@link #stop}.
     */
    public Path ociConfigFile() {
        return account().ociConfigFile();
    }

    /** The URL of an SQS queue; see {@link Polyqueue#queueUrl}. */
    public String queueUrl(String name) {
        return account().queueUrl(name);
    }

    /** The ARN of a topic; see {@link Polyqueue#topicArn}. */
    public String topicArn(String name) {
        return account().topicArn(name);
    }

    /** The environment variables of a template's function; see {@link Polyqueue#environment}. */
    public Map<String, String> environment(String function) {
        return account().environment(function);
    }

    /** The OCID of an OCI queue; see {@link Polyqueue#queueId}. */
    public String queueId(String name) {
        return account().queueId(name);
    }

    /** The OCID of an OCI queue's consumer group; see {@link Polyqueue#consumerGroupId}. */
    public String consumerGroupId(String queue, String name) {
        return account().consumerGroupId(queue, name);
    }

    private synchronized Polyqueue account() {
        if (account == null) {
            account = Polyqueue.defaultAccount(endpointOf(this));
        }
        return account;
    }

    private synchronized void forgetAccount() {
        if (account != null) {
            account.deleteOciConfig();
            account = null;
        }
    }
}
