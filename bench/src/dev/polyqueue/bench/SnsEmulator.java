package dev.polyqueue.bench;

import java.util.List;
import java.util.function.IntFunction;

/**
 * Another emulator of SNS and SQS, with its default settings. It must be installed on the path.
 *
 * @param command for a port
 */
record SnsEmulator(String name, IntFunction<List<String>> command) implements Contender {

    static final List<Contender> ALL = List.of(
            new SnsEmulator("fauxqs", port -> List.of("env", "FAUXQS_PORT=" + port, "FAUXQS_LOGGER=false", "fauxqs")),
            new SnsEmulator("moto", port -> List.of("moto_server", "--host=127.0.0.1", "--port=" + port)));

    /** The moto that this Python has installed. */
    static SnsEmulator moto(String python) {
        return new SnsEmulator(
                "moto", port -> List.of(python, "-m", "moto.server", "--host=127.0.0.1", "--port=" + port));
    }

    @Override
    public boolean runs(Case candidate) {
        return candidate.kind() == Case.Kind.SNS || candidate.name().equals("cycle");
    }

    @Override
    public void start(Deployment deployment) throws Exception {
        deployment.startServer(command, SqsApi.request("ListQueues", "{}"));
    }
}
