package io.rondo.formats.csv;

import io.rondo.formats.row.RowType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Gives names to the columns that a header does not tell apart. One without a name is called by its place, as in {@code
 * column4}, also if it lies beyond the header's end. A repeated name gets a number, as in {@code other_1}.
 */
final class ColumnNames {
    /** The field before the header's first, in which R writes the names of rows. */
    static final String OF_ROW_NAMES = atPlace(0);

    private ColumnNames() {}

    /** @param place from 1 */
    static String atPlace(int place) {
        return "column" + place;
    }

    /** Names that all differ. */
    static List<String> numbered(List<String> header) {
        Set<String> taken = new HashSet<>(header);
        Map<String, Integer> repeats = new HashMap<>();
        List<String> names = new ArrayList<>();
        for (String given : header) {
            String stem = given.isBlank() ? atPlace(names.size() + 1) : given;
            String name = stem;
            if (given.isBlank() ? !taken.add(stem) : repeats.putIfAbsent(given, 0) != null) {
                do {
                    name = stem + "_" + repeats.merge(stem, 1, Integer::sum);
                } while (!taken.add(name));
            }
            names.add(name);
        }
        return names;
    }

    /** The header with those of these names that the record asks for. Without them, a repeated name stays ambiguous. */
    static List<String> askedFor(List<String> header, RowType<?> type) {
        BitSet open = new BitSet();
        open.set(0, type.fields().size());
        header.stream().mapToInt(type::fieldOf).filter(field -> field >= 0).forEach(open::clear);
        if (open.isEmpty()) {
            return header;
        }
        Predicate<String> isOpen = name -> type.fieldOf(name) >= 0 && open.get(type.fieldOf(name));
        List<String> numbered = numbered(header);
        Set<String> toldApart = new HashSet<>();
        for (int i = 0; i < header.size(); i++) {
            if (isOpen.test(numbered.get(i))) {
                toldApart.add(header.get(i));
            }
        }
        List<String> names = new ArrayList<>();
        for (int i = 0; i < header.size(); i++) {
            boolean renamed =
                    header.get(i).isBlank() ? isOpen.test(numbered.get(i)) : toldApart.contains(header.get(i));
            names.add(renamed ? numbered.get(i) : header.get(i));
        }
        // An optional component may simply be missing.
        Predicate<String> isNeeded = isOpen.and(
                name -> !type.fields().get(type.fieldOf(name)).optional() && !type.hasDefault(type.fieldOf(name)));
        while (isNeeded.test(atPlace(names.size() + 1))) {
            names.add(atPlace(names.size() + 1));
        }
        if (isNeeded.test(OF_ROW_NAMES)) {
            names.add(0, OF_ROW_NAMES);
        }
        return names;
    }
}
