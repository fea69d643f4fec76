package dev.polyqueue.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports.Binding;
import com.github.dockerjava.api.model.VolumesFrom;
import dev.polyqueue.testcontainers.PolyqueueContainer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.test.util.ReflectionTestUtils;
import org.testcontainers.shaded.com.github.dockerjava.core.command.CreateContainerCmdImpl;

/** Needs no Docker, and starts no container. */
class PolyqueueContainerTest {

    private static final String THROWAWAY = "POLYQUEUE_THROWAWAY=true";

    @Test
    void aContainerIsNotLenient() {
        assertThat(new PolyqueueContainer().getEnvMap()).containsEntry("POLYQUEUE_AWS_LENIENT", "false");
    }

    @Test
    void aContainerKeepsNoData() {
        PolyqueueContainer container = new PolyqueueContainer();

        assertThat(variablesAtStart(container, created -> created.withEnv("POLYQUEUE_DATABASE_URL=")))
                .containsExactly("POLYQUEUE_DATABASE_URL=", THROWAWAY);
        assertThat(variablesAtStart(container, created -> {}))
                .as("after a restart")
                .containsExactly(THROWAWAY);
    }

    static Stream<Consumer<CreateContainerCmd>> storage() {
        return Stream.of(
                created -> created.withEnv("POLYQUEUE_THROWAWAY=false"),
                created -> created.withEnv("POLYQUEUE_DATA_DIR=/data"),
                created -> created.withEnv("POLYQUEUE_DATABASE_URL=postgres://db/queues"),
                created -> created.withEnv("SPRING_DATASOURCE_URL=jdbc:postgresql://db/queues"),
                created -> created.withEnv("JAVA_OPTS=-Xmx1g -Dpolyqueue.data-dir=/data"),
                created -> created.withCmd("--polyqueue.database.url=postgres://db/queues"),
                created -> created.getHostConfig().withBinds(Bind.parse("queues:/var/lib/polyqueue")),
                created -> created.getHostConfig().withVolumesFrom(new VolumesFrom("earlier")),
                created ->
                        created.getHostConfig().withMounts(List.of(new Mount().withTarget("/var/lib/polyqueue/data"))));
    }

    @ParameterizedTest
    @MethodSource("storage")
    void aContainerKeepsItsDataIfItIsToldToOrHasAPlaceForIt(Consumer<CreateContainerCmd> storage) {
        assertThat(variablesAtStart(new PolyqueueContainer(), storage)).doesNotContain(THROWAWAY);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost,      9324,          127.0.0.1",
        "127.0.0.1,      9324,          127.0.0.1",
        "localhost,      19324:9324,    127.0.0.1:19324",
        "localhost,      0.0.0.0::9324, 0.0.0.0",
        "172.17.0.1,     9324,",
        "docker,         19324:9324,    19324",
        "127.ci.example, 9324,"
    })
    void portsAreOnLoopbackIfTheTestReachesThemThereAndNamesNoAddress(String host, String port, String published) {
        CreateContainerCmd created = create(
                new PolyqueueContainer(),
                host,
                command -> command.getHostConfig().withPortBindings(PortBinding.parse(port)));

        assertThat(created.getHostConfig().getPortBindings().getBindings().get(ExposedPort.tcp(9324)))
                .singleElement()
                .returns(published, Binding::toString);
    }

    private static List<String> variablesAtStart(PolyqueueContainer container, Consumer<CreateContainerCmd> modifier) {
        return List.of(create(container, "localhost", modifier).getEnv());
    }

    /** @param host where Testcontainers would say that the published ports are */
    private static CreateContainerCmd create(
            PolyqueueContainer original, String host, Consumer<CreateContainerCmd> modifier) {
        PolyqueueContainer container = spy(original);
        doReturn(host).when(container).getHost();
        ReflectionTestUtils.invokeMethod(container, "configure");
        CreateContainerCmd created = new CreateContainerCmdImpl(command -> null, null, "polyqueue").withEnv(List.of());
        modifier.accept(created);
        container.getCreateContainerCmdModifiers().forEach(each -> each.modify(created));
        return created;
    }

    @Test
    void aMissingQueueFileIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new PolyqueueContainer().withQueues("missing.yaml"))
                .withMessageContaining("missing.yaml is neither on the class path nor at");
    }
}
