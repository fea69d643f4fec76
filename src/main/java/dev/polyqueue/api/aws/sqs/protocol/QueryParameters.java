package dev.polyqueue.api.aws.sqs.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Parameters in a form or a query string (contract section 1.5). Names are words and numbers separated by dots, so a request
 * is a tree, and each node holds the parameters of a structure.
 */
public final class QueryParameters implements Parameters {

    /** The maximum number of parameters: several times what the largest batch needs. */
    private static final int MAX_PAIRS = 10_000;

    /** The maximum number of parts in a name. A list value in a message attribute of a batch entry has that many. */
    private static final int MAX_NAME_PARTS = 7;

    private static final int MAX_DIGITS = 9;

    private @Nullable String value;
    private Map<String, QueryParameters> children = Map.of();

    /** The number of parameters in the request, at the root of the tree. */
    private int pairs;

    private QueryParameters() {}

    /** Reads the query string and the form. If both contain a parameter, the value in the form is used. */
    public static QueryParameters of(@Nullable String query, byte[] form) {
        QueryParameters root = new QueryParameters();
        if (query != null) {
            new FormDecoder(query.getBytes(StandardCharsets.ISO_8859_1)).decode(root::add);
        }
        new FormDecoder(form).decode(root::add);
        return root;
    }

    private void add(String name, String text) {
        if (++pairs > MAX_PAIRS) {
            throw SqsError.NOT_A_FORM.exception();
        }
        QueryParameters node = this;
        int start = 0;
        for (int step = 0; start >= 0 && step < MAX_NAME_PARTS; step++) {
            int dot = name.indexOf('.', start);
            String part = dot < 0 ? name.substring(start) : name.substring(start, dot);
            if (node.children.isEmpty()) {
                node.children = new LinkedHashMap<>(4);
            }
            node = node.children.computeIfAbsent(part, absent -> new QueryParameters());
            start = dot < 0 ? -1 : dot + 1;
        }
        if (start < 0) {
            node.value = text;
        }
    }

    /** The value of a parameter by its name; null if absent. */
    public @Nullable String value(String name) {
        QueryParameters child = children.get(name);
        return child == null ? null : child.value;
    }

    @Override
    public @Nullable String text(Member member) {
        return value(member.query());
    }

    @Override
    public @Nullable Integer integer(Member member) {
        String text = value(member.query());
        if (text == null) {
            return null;
        }
        try {
            return Integer.valueOf(text);
        } catch (NumberFormatException notANumber) {
            throw SqsError.NOT_CONVERTIBLE.exception("STRING_VALUE", "an Integer");
        }
    }

    @Override
    public List<String> texts(Member member) {
        List<String> texts = new ArrayList<>();
        for (QueryParameters element : elements(member)) {
            if (element.value != null) {
                texts.add(element.value);
            }
        }
        return texts;
    }

    @Override
    public Map<String, String> map(Member member) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (QueryParameters entry : elements(member)) {
            texts.put(entry.textOrEmpty(member.entryName()), entry.textOrEmpty("Value"));
        }
        return texts;
    }

    @Override
    public List<Parameters> list(Member member) {
        return List.copyOf(elements(member));
    }

    @Override
    public Map<String, Parameters> structures(Member member) {
        Map<String, Parameters> structures = new LinkedHashMap<>();
        for (QueryParameters entry : elements(member)) {
            QueryParameters content = entry.children.get("Value");
            structures.put(entry.textOrEmpty(member.entryName()), content != null ? content : new QueryParameters());
        }
        return structures;
    }

    private String textOrEmpty(String name) {
        String text = value(name);
        return text == null ? "" : text;
    }

    /**
     * The elements of a list, in the order of their numbers, which may have gaps; an element without a number comes first.
     * Also accepts the list's JSON name, which version 1 of the Java SDK sends for the tags of TagQueue.
     */
    private List<QueryParameters> elements(Member member) {
        QueryParameters node = children.getOrDefault(member.query(), children.get(member.json()));
        if (node == null) {
            return List.of();
        }
        Map<Integer, QueryParameters> numbered = new TreeMap<>();
        node.children.forEach((name, child) -> {
            if (isNumber(name)) {
                numbered.put(Integer.valueOf(name), child);
            }
        });
        List<QueryParameters> elements = new ArrayList<>(numbered.values());
        if (node.value != null || node.children.containsKey(member.entryName())) {
            elements.add(0, node);
        }
        return elements;
    }

    private static boolean isNumber(String name) {
        return !name.isEmpty()
                && name.length() <= MAX_DIGITS
                && name.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    }

    /** Decodes a form or a query string: pairs, percent escapes, {@code +} as space, UTF-8 (contract section 1.5). */
    private static final class FormDecoder {

        private final byte[] form;
        private final byte[] decoded;

        FormDecoder(byte[] form) {
            this.form = form;
            this.decoded = new byte[form.length];
        }

        /** Passes each name and value to the consumer, in the order sent. Refuses invalid escapes and invalid UTF-8. */
        void decode(BiConsumer<String, String> pair) {
            int start = 0;
            while (start < form.length) {
                int end = indexOf('&', start, form.length);
                if (end > start) {
                    int equals = indexOf('=', start, end);
                    pair.accept(text(start, equals), text(Math.min(equals + 1, end), end));
                }
                start = end + 1;
            }
        }

        /** The index of a byte, or the end if it is absent. */
        private int indexOf(char wanted, int from, int to) {
            for (int i = from; i < to; i++) {
                if (form[i] == wanted) {
                    return i;
                }
            }
            return to;
        }

        private String text(int from, int to) {
            int length = 0;
            int allBits = 0;
            for (int i = from; i < to; i++) {
                byte value = form[i];
                if (value == '+') {
                    value = ' ';
                } else if (value == '%') {
                    value = escaped(i, to);
                    i += 2;
                }
                allBits |= value;
                decoded[length++] = value;
            }
            // A byte outside ASCII is negative, and makes the combined bits negative.
            return allBits >= 0 ? new String(decoded, 0, length, StandardCharsets.ISO_8859_1) : utf8(length);
        }

        private byte escaped(int percent, int to) {
            int high = percent + 2 < to ? Character.digit(form[percent + 1], 16) : -1;
            int low = percent + 2 < to ? Character.digit(form[percent + 2], 16) : -1;
            if (high < 0 || low < 0) {
                throw SqsError.NOT_A_FORM.exception();
            }
            return (byte) (high << 4 | low);
        }

        /** Refuses invalid UTF-8, which the constructor of {@code String} would silently replace. */
        private String utf8(int length) {
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(decoded, 0, length))
                        .toString();
            } catch (CharacterCodingException notUtf8) {
                throw SqsError.NOT_A_FORM.exception();
            }
        }
    }
}
