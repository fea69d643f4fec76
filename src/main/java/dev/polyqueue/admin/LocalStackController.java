package dev.polyqueue.admin;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers the health checks of LocalStack, floci and MiniStack for SQS, SNS and STS, so that scripts that wait for them
 * work unchanged. Many scripts search the text instead of parsing the JSON, so LocalStack's answers keep their space
 * after each colon. Until the server is ready the status is 503, for scripts that look only at the status.
 */
@RestController
@RequestMapping(produces = MediaType.APPLICATION_JSON_VALUE)
class LocalStackController {

    /** Sent by curl and wget within the init scripts of the image. */
    private static final String INIT_SCRIPT_HEADER = "Polyqueue-Init-Script";

    private final ObjectProvider<HealthEndpoint> health;
    private final InitScriptRunner scripts;
    private final String version;

    /**
     * @param health looked up lazily, because it needs the database
     * @param version the version of this server, reported in place of LocalStack's
     */
    LocalStackController(
            ObjectProvider<HealthEndpoint> health,
            InitScriptRunner scripts,
            @Value("${spring.application.version}") String version) {
        this.health = health;
        this.scripts = scripts;
        this.version = version;
    }

    /**
     * LocalStack calls a service {@code available} until its first request and then {@code running}. Scripts search for
     * either, so the answer has both. Init scripts may wait for SQS, which already answers while they run.
     */
    @GetMapping({"/_localstack/health", "/_floci/health", "/_ministack/health", "/_ministack/ready"})
    ResponseEntity<String> health(HttpServletRequest request) {
        boolean initialized = scripts.isCompleted(InitStage.READY);
        boolean up = (request.getHeader(INIT_SCRIPT_HEADER) != null && !initialized) || isReady();
        return answer(
                up,
                ("{\"services\": {%s}, \"features\": {%s, \"initScripts\": \"%s\"}, "
                                + "\"edition\": \"community\", \"version\": \"%s\"}")
                        .formatted(
                                services(up ? "running" : "starting"),
                                services(up ? "available" : "starting"),
                                initialized ? "initialized" : "initializing",
                                version));
    }

    private static String services(String state) {
        return Stream.of("sns", "sqs", "sts")
                .map(service -> "\"%s\": \"%s\"".formatted(service, state))
                .collect(Collectors.joining(", "));
    }

    /** Reports which stages are complete, and the state of all init scripts. */
    @GetMapping("/_localstack/init")
    ResponseEntity<String> stages() {
        boolean up = isReady();
        String completed = Stream.of(InitStage.values())
                .map(stage -> "\"%s\": %s".formatted(stage, isCompleted(stage, up)))
                .collect(Collectors.joining(", ", "{", "}"));
        return answer(up, progress(completed, scripts.all()));
    }

    /** Scripts that wait for floci search for {@code "ready":true}, in lower case and without a space. */
    @GetMapping("/_floci/init")
    ResponseEntity<String> flociStages() {
        boolean up = isReady();
        return answer(
                up,
                Stream.of(InitStage.values())
                        .map(stage ->
                                "\"%s\":%s".formatted(stage.name().toLowerCase(Locale.ROOT), isCompleted(stage, up)))
                        .collect(Collectors.joining(",", "{\"completed\":{", "}}")));
    }

    @GetMapping("/_localstack/init/{stage}")
    ResponseEntity<String> stage(@PathVariable("stage") String name) {
        InitStage stage = Stream.of(InitStage.values())
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no such stage"));
        boolean up = isReady();
        return answer(up, progress(String.valueOf(isCompleted(stage, up)), scripts.of(stage)));
    }

    private boolean isCompleted(InitStage stage, boolean up) {
        return stage == InitStage.READY ? up : scripts.isCompleted(stage);
    }

    private static String progress(String completed, List<InitScript> scripts) {
        String list = scripts.stream()
                .map(script -> "{\"stage\": \"%s\", \"name\": %s, \"state\": \"%s\"}"
                        .formatted(
                                script.stage(), JsonMapper.shared().writeValueAsString(script.name()), script.state()))
                .collect(Collectors.joining(", ", "[", "]"));
        return "{\"completed\": %s, \"scripts\": %s}".formatted(completed, list);
    }

    /**
     * Whether the server accepts requests and its database responds, as {@code /actuator/health/readiness} reports it.
     */
    private boolean isReady() {
        HealthDescriptor answer = health.getObject().healthForPath("readiness");
        return answer != null && Status.UP.equals(answer.getStatus());
    }

    private static ResponseEntity<String> answer(boolean up, String json) {
        return ResponseEntity.status(up ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE)
                .contentType(MediaType.APPLICATION_JSON)
                .body(json);
    }
}
