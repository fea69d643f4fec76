package dev.polyqueue.engine.sql;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hibernate.annotations.Mutability;
import org.hibernate.type.descriptor.java.Immutability;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores a map of strings as a JSON object. {@code jsonb} cannot hold the null character, which the APIs allow, so that
 * is escaped.
 */
@Converter
@Mutability(Immutability.class) // otherwise Hibernate copies each map through JSON when it loads and when it flushes
public class JsonMapConverter implements AttributeConverter<Map<String, String>, String> {

    private static final TypeReference<Map<String, String>> TEXTS = new TypeReference<>() {};
    private static final String ESCAPE = "\1";

    @Override
    public String convertToDatabaseColumn(Map<String, String> texts) {
        return JsonMapper.shared()
                .writeValueAsString(
                        mapped(texts, text -> text.replace(ESCAPE, ESCAPE + "1").replace("\0", ESCAPE + "0")));
    }

    @Override
    public Map<String, String> convertToEntityAttribute(String json) {
        return mapped(
                JsonMapper.shared().readValue(json, TEXTS),
                text -> text.replace(ESCAPE + "0", "\0").replace(ESCAPE + "1", ESCAPE));
    }

    private static Map<String, String> mapped(Map<String, String> texts, UnaryOperator<String> change) {
        return texts.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        entry -> change.apply(entry.getKey()), entry -> change.apply(entry.getValue())));
    }
}
