package dev.polyqueue.admin.console.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.server.ServerProblems.ServerProblem;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The server that responds, and its database.
 *
 * @param commit the abbreviated Git commit that it was built from; absent if unknown
 * @param schemaVersion the version of its last database migration
 * @param problems the conditions that need attention
 * @param servers the servers that share the database, including this one
 * @param waitingConsumers how many requests are waiting for messages on this server
 * @param databaseSize in bytes
 * @param oldestTransaction absent if none is open
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ServerView(
        String version,
        @Nullable String commit,
        String schemaVersion,
        Instant now,
        Instant started,
        List<ServerProblem> problems,
        List<ServerInstance> servers,
        int waitingConsumers,
        List<ExecutorView> executors,
        String databaseVersion,
        long databaseSize,
        @Nullable TransactionView oldestTransaction,
        List<TableView> tables) {}
