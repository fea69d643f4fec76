package dev.polyqueue.security.keys;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A list of keys or users in the keys file.
 *
 * @param noun what an entry is called in messages
 * @param idField the field that identifies an entry
 * @param fields all valid fields
 */
record EntryList(String section, String noun, String idField, List<String> fields) {

    /**
     * Returns the entries by ID. A faulty entry keeps its previous version, so that a typo neither locks a caller out
     * nor lifts a restriction, and does not hold up the other changes.
     *
     * @param reader reads an entry, and adds its mistakes to the problems
     */
    <T> Map<String, T> read(
            Section file, Map<String, T> previous, Function<Section, @Nullable T> reader, Problems problems) {
        boolean isWellFormed = !file.items(section).isEmpty();
        Map<String, T> entries = new HashMap<>();
        Map<String, Location> locations = new HashMap<>();
        List<Value> items = Value.oneOrMore(file.valueOrMisspelled(section));
        for (int index = 0; index < items.size(); index++) {
            Value item = items.get(index);
            int before = problems.count();
            // A malformed or misspelled list is one mistake, and makes all of its entries faulty
            Section entry = new Section(item, "a " + noun, fields, isWellFormed ? problems : new Problems());
            T read = isWellFormed ? reader.apply(entry) : null;
            String id = Value.text(entry.valueOrMisspelled(idField));
            Location first = locations.putIfAbsent(id, item.location());
            if (first != null && read != null) {
                problems.add(
                        item.location(), "the " + noun + " " + id + " is already declared on line " + first.line());
            }
            boolean isFaulty = read == null || problems.count() > before || mayHaveLostAField(file, items, index);
            T version = isFaulty ? previous.get(id) : read;
            entries.compute(id, (_, _) -> version);
        }
        return entries;
    }

    /**
     * A stray dash moves an entry's last fields into the next item, and missing indentation moves them to the top
     * level. What remains looks valid, but may lack its restrictions.
     */
    private boolean mayHaveLostAField(Section file, List<Value> items, int index) {
        if (index == items.size() - 1) {
            return fields.stream().anyMatch(file::mentions);
        }
        return Collections.disjoint(
                Value.members(items.get(index)).keySet(),
                Value.members(items.get(index + 1)).keySet());
    }
}
