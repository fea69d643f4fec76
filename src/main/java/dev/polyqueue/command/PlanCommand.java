package dev.polyqueue.command;

import dev.polyqueue.provisioning.Plan;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Wrong arguments exit with 1 here, because 2 means that there are changes. */
@Command(
        name = "plan",
        description = "Show what apply would do on a running server. Changes nothing.",
        sortOptions = false,
        exitCodeOnInvalidInput = ExitCode.SOFTWARE)
final class PlanCommand implements Callable<Integer> {

    /** As in Terraform. */
    private static final int CHANGES = 2;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Mixin
    ServerOptions server;

    @Mixin
    FileArguments files = new FileArguments();

    @Option(names = "--detailed-exitcode", description = "Exit with 0 for no changes, 1 for an error, 2 for changes")
    boolean detailedExitCode;

    private final Terminal terminal;

    PlanCommand(Terminal terminal) {
        this.terminal = terminal;
        this.server = new ServerOptions(terminal);
    }

    static Plan plan(ServerClient client, FileArguments.Request request) {
        return client.post("/queue-file/plan", request, Plan.class, TIMEOUT);
    }

    @Override
    public Integer call() {
        FileArguments.Request request = files.read(terminal);
        Plan plan = plan(server.connect(), request);
        if (server.json) {
            server.printJson(plan);
        } else {
            PlanText.lines(plan).forEach(terminal::print);
        }
        if (!plan.possible()) {
            return ExitCode.SOFTWARE;
        }
        return detailedExitCode && plan.changesServer() ? CHANGES : ExitCode.OK;
    }
}
