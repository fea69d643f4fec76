package dev.polyqueue.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** ElasticMQ with its default settings, in the version that {@code bench/pom.xml} names. */
record ElasticMq(String name, boolean persistent) implements Contender {

    private static final Path LIBRARIES = Path.of(System.getProperty("bench.libraries"));

    @Override
    public boolean runs(Case candidate) {
        return candidate.kind() == Case.Kind.SQS || candidate.kind() == Case.Kind.LARGE;
    }

    @Override
    public void start(Deployment deployment) throws Exception {
        deployment.startJava(
                port -> {
                    List<String> arguments = new ArrayList<>(List.of(
                            "-Dnode-address.port=" + port,
                            "-Drest-sqs.bind-port=" + port,
                            "-Drest-sqs.bind-hostname=127.0.0.1",
                            "-Drest-stats.enabled=false"));
                    if (persistent) {
                        arguments.add("-Dmessages-storage.enabled=true");
                        arguments.add("-Dmessages-storage.uri=jdbc:h2:"
                                + deployment.data().resolve("messages"));
                    }
                    arguments.addAll(List.of("-cp", LIBRARIES + "/*", "org.elasticmq.server.Main"));
                    return arguments;
                },
                SqsApi.request("ListQueues", "{}"));
    }
}
