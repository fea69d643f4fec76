package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.mns.MnsException;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.XmlElement;
import dev.polyqueue.provisioning.Problems;
import dev.polyqueue.provisioning.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads a section of a file as if it were the document of a request. Each key is also read separately, so that errors
 * are reported at its position.
 *
 * @param root name of the root element
 * @param names the keys to read; other keys are ignored
 */
record SectionReader(Section section, String root, List<String> names, Problems problems) {

    static final String NAME = "name";
    private static final String ACCOUNT = "account";
    private static final String REGION = "region";

    /** The keys of queues and topics besides their attributes. */
    static final List<String> OWN_KEYS = List.of(NAME, ACCOUNT, REGION);

    /**
     * Reads each key that is present. Refused keys are added to the problems and left out.
     *
     * @return for each key, how it changes a definition
     */
    <D> Map<String, UnaryOperator<D>> readEach(Function<XmlElement, UnaryOperator<D>> reader) {
        return section.readEach(names, MnsException.class, name -> reader.apply(document(List.of(name))));
    }

    /** All keys in one document. */
    XmlElement document() {
        return document(names);
    }

    private XmlElement document(List<String> keys) {
        List<XmlElement> children = new ArrayList<>();
        for (String key : keys) {
            String text = section.text(key);
            if (text != null) {
                children.add(new XmlElement(key, text, List.of()));
            }
        }
        return new XmlElement(root, "", children);
    }

    /**
     * Reads the name. A missing or invalid one is added to the problems and read as null.
     *
     * @param check returns a valid name and refuses others
     */
    @Nullable
    String name(UnaryOperator<String> check) {
        String given = section.requiredText(NAME);
        return given == null ? null : problems.check(section.place(NAME), MnsException.class, () -> check.apply(given));
    }

    /** The account; by default that of the settings. */
    String account(MnsSettings settings) {
        return section.text(ACCOUNT, settings.account(), MnsSettings::isAccount, "be 1 to 20 digits");
    }

    /** The region; by default that of the settings. */
    String region(MnsSettings settings) {
        return section.text(
                REGION, settings.region(), MnsSettings::isRegion, "consist of lower-case letters, digits and hyphens");
    }
}
