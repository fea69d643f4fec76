package dev.polyqueue.platform.yaml;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.ScannerException;

/**
 * Reports the parser's errors, and names the causes that an editor does not show.
 *
 * @param secret whether the messages must not quote the text
 */
record SyntaxErrors(String name, String text, boolean secret, Problems problems) {

    private static final String INVALID = "not valid YAML: ";

    void add(RuntimeException broken) {
        switch (broken) {
            case BoundedParser.LimitException limit ->
                problems.add(Location.of(name, limit.getProblemMark()), limit.getProblem());
            case MarkedYamlEngineException marked -> {
                Location at = Location.of(name, marked.getProblemMark().or(marked::getContextMark));
                problems.add(at, INVALID + reason(marked) + hiddenCause(marked, at));
            }
            case ReaderException unreadable -> addCharacter(unreadable.getCodePoint());
            default ->
                problems.add(Location.of(name), secret ? "not valid YAML" : INVALID + oneLine(broken.getMessage()));
        }
    }

    private void addCharacter(int character) {
        List<String> lines =
                text.substring(0, text.indexOf(character) + 1).lines().toList();
        String last = lines.getLast();
        problems.add(
                new Location(name, lines.size(), last.codePointCount(0, last.length())),
                INVALID
                        + "the character U+%04X is not allowed".formatted(character)
                        + (character == 0
                                ? ". If the file is UTF-16 without a byte order mark, save it as UTF-8"
                                : ""));
    }

    private String reason(MarkedYamlEngineException broken) {
        String problem = oneLine(broken.getProblem());
        if (problem.contains("(TAB)")) {
            return "a tab is not allowed here; use spaces";
        }
        if (problem.startsWith("found character '`'")) {
            return "a value cannot start with a backtick; if this is a Markdown code fence, remove it";
        }
        if (secret) {
            return "put values with special characters in quotation marks, and indent with spaces";
        }
        return broken.getContext() == null ? problem : oneLine(broken.getContext()) + ", " + problem;
    }

    /** Searches back to where the broken token began, or one line, because a mistake often shows only later. */
    private String hiddenCause(MarkedYamlEngineException broken, Location at) {
        List<String> lines = text.lines().limit(at.line()).toList();
        int previous = at.line() - 2;
        int first = broken instanceof ScannerException
                ? Math.min(broken.getContextMark().map(Mark::getLine).orElse(previous), previous)
                : previous;
        for (int index = lines.size() - 1; index >= Math.max(first, 0); index--) {
            String found = Lookalikes.anywhereIn(lines.get(index));
            if (found != null) {
                return ". Line " + (index + 1) + " has " + found + ", which YAML reads as text";
            }
        }
        return "";
    }

    private static String oneLine(@Nullable String message) {
        return String.valueOf(message).replaceAll("\\s+", " ").strip();
    }
}
