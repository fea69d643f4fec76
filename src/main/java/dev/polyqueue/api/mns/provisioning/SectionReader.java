package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.provisioning.AccountMapping;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads a section of a file as if it were the XML body of an API request. Each key is also read separately, so that a
 * mistake is reported at its location.
 *
 * @param type the request record; keys without a matching component are ignored
 */
record SectionReader<R>(Section section, Class<R> type, RequestReader requests, Problems problems) {

    static final String NAME = "name";
    static final String ACCOUNT = "account";
    static final String REGION = "region";

    /** The keys of queues and topics besides their attributes. */
    static final List<String> OWN_KEYS = List.of(NAME, ACCOUNT, REGION);

    /**
     * Reads each key that is present. Refused keys are added to the problems and left out.
     *
     * @param required valid values for the keys that every request needs
     * @return for each key, how it changes a definition
     */
    <D> Map<String, UnaryOperator<D>> readEach(Map<String, String> required, Function<R, UnaryOperator<D>> change) {
        return section.readEach(
                XmlBinder.elementNames(type), MnsException.class, key -> change.apply(read(List.of(key), required)));
    }

    /** Reads all keys as one request. */
    R read() {
        return read(XmlBinder.elementNames(type), Map.of());
    }

    private R read(List<String> keys, Map<String, String> required) {
        Map<String, String> elements = new HashMap<>(required);
        for (String key : keys) {
            String text = section.text(key);
            if (text != null) {
                elements.put(key, text);
            }
        }
        return requests.read(elements, type);
    }

    /**
     * Reads the name. A missing or invalid one is added to the problems and read as null.
     *
     * @param check returns a valid name and refuses others
     */
    @Nullable
    String name(UnaryOperator<String> check) {
        String given = section.requiredText(NAME);
        return given == null
                ? null
                : problems.check(section.location(NAME), MnsException.class, () -> check.apply(given));
    }

    /** Maps the declared account, or else the default account. Returns null if the account is skipped. */
    @Nullable
    String account(MnsSettings settings, AccountMapping accounts) {
        String declared = section.text(ACCOUNT, settings.account(), MnsSettings::isAccount, "be 1 to 20 digits");
        return accounts.accountFor(declared, declared.equals(settings.account()));
    }

    /** The declared region, or else the default region. */
    String region(MnsSettings settings) {
        return section.text(
                REGION, settings.region(), MnsSettings::isRegion, "consist of lowercase letters, digits and hyphens");
    }
}
