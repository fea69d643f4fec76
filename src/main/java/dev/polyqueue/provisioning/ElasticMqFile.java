package dev.polyqueue.provisioning;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.Value.Entries;
import dev.polyqueue.platform.yaml.Value.Entry;
import dev.polyqueue.platform.yaml.Value.KeyNames;
import dev.polyqueue.platform.yaml.Value.Scalar;
import dev.polyqueue.platform.yaml.Value.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the queues in an ElasticMQ configuration file, which is in HOCON, and converts them to Polyqueue's own format. The
 * other sections configure ElasticMQ's server and are ignored, except for account and region, which become settings of this
 * server. ElasticMQ uses the region only in ARNs and shows all queues to all clients, so this server then uses one region
 * for all requests.
 */
final class ElasticMqFile {

    private static final String QUEUES = "queues";
    private static final String AWS = "aws";
    private static final String REGION = "region";
    private static final String ACCOUNT = "accountId";
    private static final String REGION_SETTING = "polyqueue.sqs.region";
    private static final String ACCOUNT_SETTING = "polyqueue.sqs.account";
    private static final Map<String, String> SETTINGS =
            Map.of("polyqueue.sqs.one-region", "true", REGION_SETTING, "elasticmq");

    private static final String NAME = "name";
    private static final String MAX_RECEIVE_COUNT = "maxReceiveCount";
    private static final String VISIBILITY_TIMEOUT = "defaultVisibilityTimeout";
    private static final String DELAY = "delay";
    private static final String WAIT = "receiveMessageWait";
    private static final String FIFO = "fifo";
    private static final String CONTENT_BASED = "contentBasedDeduplication";
    private static final String DEAD_LETTERS = "deadLettersQueue";
    private static final String COPY_TO = "copyTo";
    private static final String MOVE_TO = "moveTo";
    private static final String TAGS = "tags";
    private static final List<String> QUEUE_KEYS =
            List.of(VISIBILITY_TIMEOUT, DELAY, WAIT, FIFO, CONTENT_BASED, DEAD_LETTERS, COPY_TO, MOVE_TO, TAGS);

    /** Polyqueue's keys by ElasticMQ's, where they differ. */
    private static final Map<String, String> OWN_KEYS = Map.of(
            VISIBILITY_TIMEOUT, "VisibilityTimeout",
            DELAY, "DelaySeconds",
            WAIT, "ReceiveMessageWaitTimeSeconds",
            FIFO, "FifoQueue",
            CONTENT_BASED, "ContentBasedDeduplication",
            DEAD_LETTERS, "deadLetterQueue",
            ACCOUNT, "account");

    private static final KeyNames WORDS = new KeyNames(
            OWN_KEYS.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey)), " = ");
    private static final String FIFO_SUFFIX = ".fifo";
    private static final String VALUE = "value";

    /** A key with its value. */
    private record Member(Location location, String key, ConfigValue value) {

        /** The value wrapped in the type that has the library's conversions. */
        Config config() {
            return value.atKey(VALUE);
        }
    }

    private final Problems problems;
    private final Consumer<String> notice;
    private final Map<String, Object> settings;
    private final Location file;
    private final Path path;

    /** Whether each queue in the file is a FIFO queue. */
    private final Map<String, Boolean> fifoQueues = new HashMap<>();

    /** @param settings receives the server settings that the file implies */
    ElasticMqFile(String name, Path path, Problems problems, Consumer<String> notice, Map<String, Object> settings) {
        this.file = Location.of(name);
        this.path = path.toAbsolutePath(); // included files are looked up in its directory
        this.problems = problems;
        this.notice = notice;
        this.settings = settings;
    }

    /** The content in Polyqueue's own format; null if the file cannot be read. */
    @Nullable
    Value read() {
        try {
            Config config = ConfigFactory.parseFile(
                            path.toFile(),
                            ConfigParseOptions.defaults()
                                    .setSyntax(ConfigSyntax.CONF)
                                    .setAllowMissing(false))
                    .resolve();
            return convert(config.root());
        } catch (ConfigException broken) {
            Location location = broken.origin() == null ? file : location(broken.origin(), file);
            problems.add(location, "not valid HOCON: " + reason(broken));
            return null;
        }
    }

    /** Removes the location from the start of the library's message, because it is reported separately. */
    private static String reason(ConfigException broken) {
        return String.valueOf(broken.getMessage())
                .replaceFirst("^.*?: \\d+(-\\d+)?: ", "")
                .replaceAll("\\s+", " ");
    }

    private Value convert(ConfigObject root) {
        Set<String> unused = new TreeSet<>(root.keySet());
        unused.removeAll(Set.of(QUEUES, AWS));
        if (!unused.isEmpty()) {
            notice.accept(file + ": only queues, account and region are read from this file. Ignored: "
                    + String.join(", ", unused));
        }
        List<Entry> accountAndRegion = accountAndRegion(root.get(AWS));
        ConfigValue declared = root.get(QUEUES);
        List<Member> queues = declared == null ? List.of() : members(QUEUES, declared, file);
        queues.forEach(queue -> fifoQueues.put(queue.key(), isFifo(queue)));
        List<Value> converted =
                queues.stream().map(queue -> queue(queue, accountAndRegion)).toList();
        return mapping("sqs", mapping(QUEUES, new Value.Items(file, converted)));
    }

    private Value mapping(String key, Value value) {
        return new Entries(file, List.of(new Entry(file, key, value)));
    }

    /** The account and region, as entries that are added to each queue. Also stores the settings that the file implies. */
    private List<Entry> accountAndRegion(@Nullable ConfigValue aws) {
        settings.putAll(SETTINGS);
        return aws == null
                ? List.of()
                : entries(AWS, aws, file, member -> switch (member.key()) {
                    case REGION -> setting(REGION_SETTING, member);
                    case ACCOUNT -> setting(ACCOUNT_SETTING, member);
                    default -> unknown(member, AWS, List.of(REGION, ACCOUNT));
                });
    }

    private @Nullable Value setting(String setting, Member member) {
        Scalar text = text(member);
        if (text != null) {
            settings.put(setting, text.text());
        }
        return text;
    }

    private Value queue(Member queue, List<Entry> accountAndRegion) {
        boolean fifo = isFifo(queue);
        List<Entry> entries = new ArrayList<>(accountAndRegion);
        entries.add(new Entry(queue.location(), NAME, name(queue.location(), queue.key(), fifo)));
        entries.addAll(entries(queue.key(), queue.value(), queue.location(), member -> switch (member.key()) {
            case VISIBILITY_TIMEOUT, DELAY, WAIT -> seconds(member);
            case FIFO -> flag(member);
            case CONTENT_BASED -> contentBased(member, fifo);
            case DEAD_LETTERS -> deadLetters(member, fifo);
            case COPY_TO, MOVE_TO -> name(member, fifo);
            case TAGS -> new Entries(member.location(), entries(TAGS, member.value(), member.location(), this::text));
            default -> unknown(member, "a queue", QUEUE_KEYS);
        }));
        return new Entries(
                queue.location(),
                entries.stream().map(ElasticMqFile::withOwnKey).toList(),
                WORDS);
    }

    private static Entry withOwnKey(Entry entry) {
        return new Entry(entry.location(), OWN_KEYS.getOrDefault(entry.key(), entry.key()), entry.value());
    }

    /** The entries of an object. The reader returns null for values to leave out. */
    private List<Entry> entries(
            String key, ConfigValue object, Location location, Function<Member, @Nullable Value> reader) {
        List<Entry> entries = new ArrayList<>();
        for (Member member : members(key, object, location)) {
            Value value = reader.apply(member);
            if (value != null) {
                entries.add(new Entry(member.location(), member.key(), value));
            }
        }
        return entries;
    }

    private @Nullable Value unknown(Member member, String what, List<String> keys) {
        problems.add(member.location(), Section.unknownKey(member.key(), what, keys));
        return null;
    }

    /** Leaves out {@code false} for a standard queue, which does not have this attribute. */
    private @Nullable Value contentBased(Member member, boolean fifo) {
        Scalar flag = flag(member);
        return fifo || flag != null && flag.text().equals("true") ? flag : null;
    }

    private @Nullable Value deadLetters(Member member, boolean fifo) {
        int before = problems.count();
        List<Entry> entries = entries(DEAD_LETTERS, member.value(), member.location(), each -> switch (each.key()) {
            case NAME -> name(each, fifo);
            case MAX_RECEIVE_COUNT -> text(each);
            default -> unknown(each, DEAD_LETTERS, List.of(NAME, MAX_RECEIVE_COUNT));
        });
        return problems.count() == before ? new Entries(member.location(), entries) : null;
    }

    /** The name of another queue. */
    private @Nullable Value name(Member member, boolean fifo) {
        Scalar text = text(member);
        return text == null ? null : name(member.location(), text.text(), fifo);
    }

    /**
     * The name of a queue on this server. Like ElasticMQ, adds {@code .fifo} to the name of a FIFO queue if it is missing.
     *
     * @param fifo whether to treat a queue that is not in the file as a FIFO queue
     */
    private Value name(Location location, String name, boolean fifo) {
        boolean lacksSuffix = fifoQueues.getOrDefault(name, fifo) && !name.isEmpty() && !name.endsWith(FIFO_SUFFIX);
        return new Scalar(location, lacksSuffix ? name + FIFO_SUFFIX : name, Type.TEXT);
    }

    private static boolean isFifo(Member queue) {
        try {
            return queue.value() instanceof ConfigObject object
                    && object.toConfig().getBoolean(FIFO);
        } catch (ConfigException missingOrNotAFlag) { // the latter is reported when the value is read
            return false;
        }
    }

    /**
     * The location of a value. A value without a line, such as one from an environment variable, gets the location of the
     * enclosing object; a value in an included file gets the name of that file.
     */
    private Location location(ConfigOrigin origin, Location enclosing) {
        if (origin.lineNumber() < 1) {
            return enclosing;
        }
        String name = origin.filename();
        boolean own = name == null || Path.of(name).toAbsolutePath().equals(path);
        return new Location(own ? file.file() : name, origin.lineNumber(), 0);
    }

    /** The members of an object, sorted by line. */
    private List<Member> members(String key, ConfigValue value, Location outer) {
        if (!(value instanceof ConfigObject object)) {
            problems.add(location(value.origin(), outer), key + " must be an object in braces, not " + shown(value));
            return List.of();
        }
        Location own = location(value.origin(), outer);
        return object.entrySet().stream()
                .map(entry -> new Member(location(entry.getValue().origin(), own), entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparing(Member::location).thenComparing(Member::key))
                .toList();
    }

    private @Nullable Scalar text(Member member) {
        return switch (member.value().valueType()) {
            case OBJECT, LIST, NULL -> {
                problems.add(member.location(), member.key() + " must be a text, not " + shown(member.value()));
                yield null;
            }
            default -> new Scalar(member.location(), member.config().getString(VALUE), Type.TEXT);
        };
    }

    private @Nullable Scalar flag(Member member) {
        try {
            return new Scalar(
                    member.location(), Boolean.toString(member.config().getBoolean(VALUE)), Type.FLAG);
        } catch (ConfigException notAFlag) {
            String hint = member.value() instanceof ConfigObject
                    ? "; if it is part of the queue's name, put the name in quotation marks"
                    : "";
            problems.add(
                    member.location(), member.key() + " must be true or false, not " + shown(member.value()) + hint);
            return null;
        }
    }

    /** Reads a duration in whole seconds. HOCON has units; a number without one means milliseconds. */
    private @Nullable Scalar seconds(Member member) {
        try {
            Duration duration = member.config().getDuration(VALUE);
            if (duration.equals(Duration.ofSeconds(duration.toSeconds()))) {
                String seconds = Long.toString(duration.toSeconds());
                return new Scalar(member.location(), seconds, Type.INTEGER, shown(member.value()));
            }
        } catch (ConfigException notADuration) {
            // rejected below
        }
        problems.add(
                member.location(),
                member.key() + " must be whole seconds, such as 10 seconds, not " + shown(member.value())
                        + (member.value().valueType() == ConfigValueType.NUMBER
                                ? " (a number without a unit is in milliseconds)"
                                : ""));
        return null;
    }

    private static String shown(ConfigValue value) {
        return switch (value.valueType()) {
            case OBJECT -> "an object";
            case LIST -> "a list";
            case NULL -> "null";
            default -> String.valueOf(value.unwrapped());
        };
    }
}
