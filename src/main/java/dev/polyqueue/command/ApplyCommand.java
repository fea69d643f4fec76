package dev.polyqueue.command;

import dev.polyqueue.command.ServerClient.RefusedException;
import dev.polyqueue.provisioning.Plan;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "apply",
        description = "Show the plan, and apply it to all running servers. Never deletes a queue or topic.",
        sortOptions = false)
final class ApplyCommand implements Runnable {

    /** A server waits up to ten minutes for its turn. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    /** How often it plans again after others have changed the server. */
    private static final int MAX_PLANS = 5;

    @Mixin
    ServerOptions server;

    @Mixin
    FileArguments files = new FileArguments();

    @Option(
            names = {"-y", "--yes"},
            description = "Apply without asking")
    boolean yes;

    private final Terminal terminal;

    ApplyCommand(Terminal terminal) {
        this.terminal = terminal;
        this.server = new ServerOptions(terminal);
    }

    @Override
    public void run() {
        FileArguments.Request request = files.read(terminal);
        ServerClient client = server.connect();
        for (int plans = 1; ; plans++) {
            Plan plan = PlanCommand.plan(client, request);
            show(plan);
            try {
                // Even without changes, so that the server records this version as the current one
                report(plan, apply(client, request, plan));
                return;
            } catch (RefusedException refused) {
                if (!refused.isConflict() || plans == MAX_PLANS) {
                    throw refused;
                }
                terminal.error("The server has changed meanwhile, so nothing was applied. This is the new plan:");
            }
        }
    }

    /** Returns only if the plan may be applied. */
    private void show(Plan plan) {
        PlanText.lines(plan).forEach(server::say);
        if (!plan.possible()) {
            if (server.json) {
                server.printJson(plan);
            }
            throw new CommandException("Nothing was applied.");
        }
        if (plan.changesServer() && !yes) {
            terminal.confirm("Apply this plan?");
        }
    }

    private static Plan apply(ServerClient client, FileArguments.Request request, Plan plan) {
        try {
            String id = URLEncoder.encode(plan.id(), StandardCharsets.UTF_8);
            return client.post("/queue-file/apply?plan=" + id, request, Plan.class, TIMEOUT);
        } catch (CommandException lost) {
            if (lost instanceof RefusedException refused && !refused.isFailure()) {
                throw refused;
            }
            throw new CommandException(
                    lost.getMessage() + "\nIt may or may not have been applied. Run apply again.", lost);
        }
    }

    private void report(Plan shown, Plan done) {
        done.warnings().stream()
                .filter(warning -> !shown.warnings().contains(warning))
                .forEach(warning -> terminal.error("Warning: " + warning));
        if (server.json) {
            server.printJson(done);
        } else if (shown.changesServer()) {
            terminal.print(PlanText.applied(done));
        }
    }
}
