package dev.polyqueue.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the links between pages, and the pages that comments, error messages, scripts and other files mention. */
class LinksTest {

    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(?:#([^)]*))?\\)");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    /** A path from the project's root, perhaps after a quoted heading or before an anchor. */
    private static final Pattern MENTION = Pattern.compile("""
            (?: "([^"\\\\\\n]+) \\\\?" \\s in \\s (?: \\{@code \\s | ` )? )?
            (?<! [\\w/.-] )
            ( (?> (?:docs|spec) / [\\w./-]* \\w ) (?! [/-]? [*{] )
            | (?: (?:bench|clients|examples|scripts) / [\\w/-]+ | [A-Z]+ ) \\.md )
            (?: \\# ([\\w-]+) )?
            """, Pattern.COMMENTS);

    @Test
    void linksLeadToFilesAndHeadingsThatExist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : ProjectFiles.pages()) {
            brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
        }

        assertThat(String.join("\n", broken)).as("Broken links").isEmpty();
    }

    @Test
    void mentionedPagesAndHeadingsExist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path file : ProjectFiles.all()) {
            String text = new String(Files.readAllBytes(file), UTF_8); // fuzzed inputs may be malformed
            brokenMentions(LINK.matcher(text).replaceAll("")).forEach(mention -> broken.add(file + ": " + mention));
        }

        assertThat(String.join("\n", broken)).as("Broken mentions").isEmpty();
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path index = Path.of("docs/README.md");
        List<Path> listed =
                links(index).stream().map(link -> target(index, link)).toList();

        assertThat(ProjectFiles.pages())
                .filteredOn(page -> page.startsWith("docs") && !page.equals(index))
                .allMatch(page -> listed.stream().anyMatch(page::startsWith));
    }

    @Test
    void brokenLinksAreFound(@TempDir Path directory) throws IOException {
        Path page = Files.writeString(directory.resolve("a.md"), "# A `b`\n[1](a.md#a-b) [2](#c) [3](b.md)");

        assertThat(brokenLinks(page)).containsExactly("](#c)", "](b.md)");
    }

    /** The paths are assembled here, so that this file mentions no missing page. */
    @Test
    void brokenMentionsAreFound() throws IOException {
        String page = "docs/conformance.md";
        for (String mention : List.of(page + "x", page + "#nothing", "\"Nothing\\\" in " + page)) {
            assertThat(brokenMentions("See " + mention + ".")).containsExactly(mention);
        }
        assertThat(brokenMentions("See \"Totals\" in %s, or %s#totals.".formatted(page, page)))
                .isEmpty();
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (MatchResult link : links(page)) {
            if (!exists(target(page, link), link.group(2))) {
                broken.add(link.group());
            }
        }
        return broken;
    }

    private static List<String> brokenMentions(String text) throws IOException {
        List<String> broken = new ArrayList<>();
        for (MatchResult mention : MENTION.matcher(text).results().toList()) {
            String anchor = mention.group(1) == null ? mention.group(3) : anchor(mention.group(1));
            if (!exists(Path.of(mention.group(2)), anchor)) {
                broken.add(mention.group());
            }
        }
        return broken;
    }

    private static List<MatchResult> links(Path page) throws IOException {
        return LINK.matcher(prose(page)).results().toList();
    }

    private static Path target(Path page, MatchResult link) {
        return link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
    }

    private static boolean exists(Path file, @Nullable String anchor) throws IOException {
        if (anchor == null) {
            return Files.exists(file);
        }
        return Files.isRegularFile(file)
                && HEADING.matcher(prose(file)).results().anyMatch(heading -> anchor.equals(anchor(heading.group(1))));
    }

    /** Returns the anchor that GitHub gives a heading. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
