package dev.polyqueue.platform.settings;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The output of {@code --help} and {@code --version}. */
public final class Usage {

    static final String ALL_SETTINGS = "For all settings, see docs/operations/configuration.md.";

    private static final Set<String> HELP = Set.of("--help", "-h");
    private static final String VERSION = "--version";

    /** Fits a terminal of 80 by 24 characters, with a line left for the prompt. */
    private static final String TEXT = """
            Polyqueue is a queue server for Amazon SQS and SNS, OCI Queue and Alibaba MNS.
            Usage: java -jar polyqueue.jar [<command>] [--<setting>=<value> ...] | --version

            Common settings, all optional, or as variables such as POLYQUEUE_PORT:
              --polyqueue.port=9324           The port for all APIs; 0 picks a free port
              --server.address=0.0.0.0        Let containers and other machines connect
              --polyqueue.keys-file=<file>    Require keys; otherwise anyone has full access
              --polyqueue.queues=<file>       Create the queues and topics in this file
              --polyqueue.data-dir=<path>     Where the bundled PostgreSQL keeps its data
              --polyqueue.database.url=<url>  Use your own PostgreSQL instead
              --polyqueue.throwaway=true      Start empty and keep no data
              --polyqueue.ephemeral=true      The same, on a free port, until stdin closes

            Commands, each with its own --help:
              validate <file>...  Check queue files, templates and keys, without a database
              plan, apply <file>  Show or make a file's changes on a running server
              queues, find, dead-letters, tasks, export              Look into that server
              redrive, replay, pause, resume, import, delete, erase  Act on its queues
              backup, restore     Save all queues and messages, or load them from a backup
              lease               Reserve a test server and print its URL until stdin closes
              status, stop, prepare  List or delete the kept test servers, or fill a cache

            """ + ALL_SETTINGS + "\n";

    private Usage() {}

    /** Returns the output that the arguments ask for, ending in a line break, or null if the server is to start. */
    public static @Nullable String answer(String[] arguments) {
        List<String> all = List.of(arguments);
        if (all.stream().anyMatch(HELP::contains)) {
            return TEXT;
        }
        return all.contains(VERSION) ? "Polyqueue " + Build.current().describe() + "\n" : null;
    }
}
