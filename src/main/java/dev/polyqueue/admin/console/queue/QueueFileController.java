package dev.polyqueue.admin.console.queue;

import dev.polyqueue.admin.console.catalog.AccountFilter;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.platform.dispatch.ReadsManyResources;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.provisioning.QueueFileWriter;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exports an account's settings as a queue file. */
@Tag(name = "Queues")
@RestController
@ConditionalOnConsole
class QueueFileController {

    private static final String DEFAULT_ACCOUNTS = "default";

    private final QueueFileWriter writer;
    private final DefinitionLimit limit;
    private final ApiRegistry apis;

    QueueFileController(QueueFileWriter writer, DefinitionLimit limit, ApiRegistry apis) {
        this.writer = writer;
        this.limit = limit;
        this.apis = apis;
    }

    /**
     * Exports an account's queues, consumer groups, topics, subscriptions and triggers as a queue file in YAML. The
     * file covers all APIs and regions, and can be loaded into any account. It has no messages, no default values and
     * no credentials in endpoints.
     *
     * @param account an account, or {@code default} for each API's default account
     */
    @GetMapping(path = "/_polyqueue/queue-file", produces = MediaType.APPLICATION_YAML_VALUE)
    @ReadsManyResources
    Callable<ResponseEntity<String>> exportQueueFile(@RequestParam(defaultValue = DEFAULT_ACCOUNTS) String account) {
        if (!account.matches("[0-9a-z]{1,20}")) {
            throw new InvalidRequestException("account must be an account ID or " + DEFAULT_ACCOUNTS);
        }
        return () -> ResponseEntity.ok()
                .contentType(new MediaType(MediaType.APPLICATION_YAML, StandardCharsets.UTF_8))
                .headers(headers -> headers.setContentDisposition(
                        ContentDisposition.attachment().filename("queues.yaml").build()))
                .body(write(account));
    }

    private String write(String account) {
        limit.checkLoadable(
                Objects.requireNonNull(AccountFilter.of(account, apis).names()));
        return writer.write(account.equals(DEFAULT_ACCOUNTS) ? null : account);
    }
}
