package dev.polyqueue.engine;

import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.polyqueue.engine.citus.CitusSql;
import dev.polyqueue.engine.citus.ShardRunner;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.util.ReflectionUtils;

/** The engine's statements, for tests that check all of them. */
final class EngineSql {

    /** A regular expression for the tables that Citus distributes. */
    static final String DISTRIBUTED_TABLE =
            "(active_consumer_group|delivery|moved_delivery|dead_letter_address|payload|archived_message|archive_usage"
                    + "|replay_record|fifo_\\w+|receive_attempt|publication|push|topic_\\w+)\\b";

    /** Statements that Citus runs on all shards. None of them may be on the path of a message. */
    static final Set<String> ALL_SHARDS =
            Set.of("PushRepository.COUNT", "PushRepository.NEXT_TOPIC", "FifoTopicRepository.SEQUENCES");

    /** Leaves out statements with positional parameters, unless they touch messages. */
    private static final Pattern STATEMENT =
            Pattern.compile("(?s)(SELECT|WITH|INSERT|UPDATE|DELETE)\\b((?!.*\\?)|.*\\b" + DISTRIBUTED_TABLE + ")");

    /** Each statement's text, by a name such as {@code ClaimRepository.CLAIM}. */
    static final Map<String, String> STATEMENTS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("dev.polyqueue.engine").stream()
                    .filter(type -> !type.isEquivalentTo(ShardRunner.class)) // reads the catalog of Citus
                    .flatMap(type -> type.getFields().stream())
                    .filter(field -> field.getRawType().isEquivalentTo(String.class)
                            && field.getModifiers().contains(JavaModifier.STATIC))
                    .filter(field -> !field.getOwner().isEquivalentTo(CitusSql.class)) // has only fragments
                    .map(JavaField::reflect)
                    .filter(field -> STATEMENT.matcher(text(field)).lookingAt())
                    .collect(Collectors.toMap(
                            field -> field.getDeclaringClass().getSimpleName() + "." + field.getName(),
                            EngineSql::text));

    private EngineSql() {}

    private static String text(Field field) {
        ReflectionUtils.makeAccessible(field);
        return String.valueOf(ReflectionUtils.getField(field, null));
    }
}
