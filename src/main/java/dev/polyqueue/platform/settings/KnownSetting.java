package dev.polyqueue.platform.settings;

import jakarta.validation.Constraint;
import java.lang.annotation.Annotation;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.ResolvableType;

/**
 * A supported setting.
 *
 * @param key the full name, with {@code [0]} in place of any index
 * @param component the component of the record that the setting is read into
 * @param parameter the constructor parameter, whose annotations the component may lack
 */
record KnownSetting(String key, RecordComponent component, Parameter parameter) {

    private static final String ANY_INDEX = "[0]";

    enum Kind {
        ONE,
        /** Values separated by commas, or each under its own index. */
        LIST,
        /** Values under names that the user chooses. */
        MAP
    }

    /** All settings that are read into a record and into the records that it contains. */
    static Stream<KnownSetting> of(String prefix, Class<?> record) {
        RecordComponent[] components = record.getRecordComponents();
        Parameter[] parameters = Stream.of(record.getDeclaredConstructors())
                .filter(constructor -> constructor.getParameterCount() == components.length)
                .findFirst()
                .orElseThrow()
                .getParameters();
        return IntStream.range(0, components.length).boxed().flatMap(i -> of(prefix, components[i], parameters[i]));
    }

    private static Stream<KnownSetting> of(String prefix, RecordComponent component, Parameter parameter) {
        Name other = parameter.getAnnotation(Name.class);
        String key = prefix + "."
                + (other != null ? other.value() : DataObjectPropertyName.toDashedForm(component.getName()));
        Class<?> element = ResolvableType.forType(component.getGenericType())
                .asCollection()
                .resolveGeneric(0);
        if (component.getType().isRecord()) {
            return of(key, component.getType());
        }
        return element != null && element.isRecord()
                ? of(key + ANY_INDEX, element)
                : Stream.of(new KnownSetting(key, component, parameter));
    }

    Class<?> type() {
        return component.getType();
    }

    Kind kind() {
        if (Map.class.isAssignableFrom(type())) {
            return Kind.MAP;
        }
        return Iterable.class.isAssignableFrom(type()) || type().isArray() ? Kind.LIST : Kind.ONE;
    }

    /** The constraints that the value must satisfy. */
    List<Annotation> constraints() {
        return Stream.of(parameter.getAnnotations())
                .filter(annotation -> annotation.annotationType().isAnnotationPresent(Constraint.class))
                .toList();
    }

    /** Whether the name denotes this setting, ignoring case and hyphens. */
    boolean matches(ConfigurationPropertyName name) {
        ConfigurationPropertyName own = ConfigurationPropertyName.of(key);
        int extraElements = name.getNumberOfElements() - own.getNumberOfElements();
        boolean matches = extraElements == 0
                || extraElements > 0 && kind() == Kind.MAP
                || extraElements == 1 && kind() == Kind.LIST && name.isLastElementIndexed();
        for (int i = 0; matches && i < own.getNumberOfElements(); i++) {
            matches = own.isNumericIndex(i)
                    ? name.isNumericIndex(i)
                    : own.getElement(i, Form.UNIFORM).equals(name.getElement(i, Form.UNIFORM));
        }
        return matches;
    }

    /** Whether the environment variable denotes this setting. In mixed case, Spring Boot would not always read it. */
    boolean matchesVariable(String variable) {
        String upper = variable.toUpperCase(Locale.ROOT);
        if (!variable.equals(upper) && !variable.equals(variable.toLowerCase(Locale.ROOT))) {
            return false;
        }
        if (kind() == Kind.ONE && !key.contains(ANY_INDEX)) {
            return variables().anyMatch(upper::equals);
        }
        return variables().anyMatch(own -> upper.matches(pattern(own)));
    }

    /** The setting's two environment variable names: with hyphens turned into underscores, and with hyphens removed. */
    Stream<String> variables() {
        return Stream.of("_", "")
                .map(hyphen -> key.replace("-", hyphen)
                        .replace("[", "_")
                        .replace("]", "")
                        .replace('.', '_')
                        .toUpperCase(Locale.ROOT))
                .distinct();
    }

    private String pattern(String own) {
        String indexed = key.contains(ANY_INDEX) ? own.replaceAll("_0(?=_|$)", "_\\\\d+") : own;
        return indexed
                + switch (kind()) {
                    case ONE -> "";
                    case LIST -> "(_\\d+)?";
                    case MAP -> "_.+";
                };
    }
}
