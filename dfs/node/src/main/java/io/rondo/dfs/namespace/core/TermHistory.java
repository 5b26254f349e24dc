package io.rondo.dfs.namespace.core;

import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoSortedMap;
import io.rondo.base.undo.UndoValue;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where the latest terms began in the journal. It tells whether a node's copy is a beginning of this journal, as Raft's
 * log matching does: the copy's last record must be of the term that wrote this position here. Lengths and epochs
 * cannot tell that, since an older copy of ZooKeeper's data that is used again repeats both.
 */
final class TermHistory {
    static final int LEVEL = 6;
    private static final int MAX_TERMS = 1_000;

    /** The id of each term, by the position of its first record. */
    private final UndoSortedMap<Long, Long> terms;

    private final UndoValue<Long> last;

    TermHistory(UndoLog log) {
        terms = new UndoSortedMap<>(log);
        last = new UndoValue<>(log, 0L);
    }

    void begin(long position, long id) {
        terms.put(position, id);
        last.set(id);
        if (terms.size() > MAX_TERMS) {
            terms.remove(terms.keySet().iterator().next());
        }
    }

    /** The id of the term that wrote the last record; 0 if it is not known. */
    long last() {
        return last.get();
    }

    /** Whether the record at a position is known to be of another term. */
    boolean contradicts(long position, long id) {
        long writer = id;
        for (Map.Entry<Long, Long> term : terms.entrySet()) {
            writer = term.getKey() <= position ? term.getValue() : writer;
        }
        return writer != id;
    }

    Map<Long, Long> save() {
        return Map.copyOf(terms);
    }

    void restore(Map<Long, Long> saved) {
        terms.clear();
        last.set(0L);
        new TreeMap<>(saved).forEach(this::begin);
    }
}
