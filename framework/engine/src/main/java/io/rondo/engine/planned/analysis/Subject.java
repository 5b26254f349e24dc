package io.rondo.engine.planned.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link RecordTracer} follows, and what a function may do with it besides reading it.
 *
 * @param record the class whose components are asked about
 * @param holders the plain records around it, from the innermost on. The function is given the last in its place.
 * @param result a plain record that the function may return with the record or a holder as a component, or null
 * @param unlessThrown whether to ignore what only the making of an exception does with the record
 */
record Subject(Class<?> record, List<Holder> holders, Class<?> result, boolean unlessThrown) {
    /** @param place the component that is the record, or the next holder */
    record Holder(Class<?> type, int place) {}

    static Subject of(Class<?> record) {
        return new Subject(record, List.of(), null, false);
    }

    static Subject unlessThrown(Class<?> record) {
        return new Subject(record, List.of(), null, true);
    }

    /** The class of the record, for 0, or of the holder that lies so many levels above it. */
    Class<?> typeAt(int level) {
        return level == 0 ? record : holders.get(level - 1).type;
    }

    /** The level of a class, or -1. No class has two. */
    int levelOf(Class<?> type) {
        int level = holders.size();
        while (level >= 0 && typeAt(level) != type) {
            level--;
        }
        return level;
    }

    /** Tells the subjects of one record apart, and keeps no class alive. */
    List<Object> names() {
        List<Object> names = new ArrayList<>(List.of(result == null ? "" : result.getName(), unlessThrown));
        holders.forEach(holder -> names.addAll(List.of(holder.type.getName(), holder.place)));
        return names;
    }

    Subject wrappedIn(Class<?> plain) {
        return new Subject(record, holders, plain, false);
    }

    /** The record within a component of the result. Empty unless that is declared with the class of the record or of a holder. */
    Optional<Subject> heldAt(int place) {
        int level = levelOf(result.getRecordComponents()[place].getType());
        if (level < 0) {
            return Optional.empty();
        }
        List<Holder> around = new ArrayList<>(holders.subList(0, level));
        around.add(new Holder(result, place));
        return Optional.of(new Subject(record, List.copyOf(around), null, false));
    }
}
