package io.rondo.engine.recorded.reject;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Reject;
import io.rondo.api.RejectLimit;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes {@link Reject}s of the sorted shuffle, and fails at its end if they are too many. A task cannot know how many
 * lines precede its slice without reading them. Here the ends of those slices have gone by, so their lines are added.
 */
public final class RejectTally implements Mapper<Object, Object, Object, Object> {
    /** What has come from one tap. */
    private static final class Source {
        long rows;
        long rejects;
        Reject first;

        /** The last end of a slice, and the lines of its file up to there. */
        RowLocation end;

        long lines;

        boolean isAllBad() {
            return rejects > 0 && rejects == rows;
        }

        long linesBefore(RowLocation place) {
            return end != null && end.file().equals(place.file()) ? lines : 0;
        }
    }

    private final RejectLimit limit;
    private final Map<Integer, Source> sources = new TreeMap<>();
    private long count;
    private Reject first;
    private RowLocation last;

    public RejectTally(RejectLimit limit) {
        this.limit = limit;
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) {
        RowLocation place = (RowLocation) key;
        Source source = sources.computeIfAbsent(place.tap(), tap -> new Source());
        for (Object entry : (List<?>) value) {
            add(place, source, (Entry) entry, out);
        }
    }

    private void add(RowLocation place, Source source, Entry entry, Emitter<Object, Object> out) {
        if (place.isEnd()) {
            source.rows += entry.rows();
            if (!place.equals(source.end)) { // an input may name a file twice
                source.lines = source.linesBefore(place) + entry.line();
                source.end = place;
            }
            return;
        }
        Reject reject = place.hasFile()
                ? new Reject(
                        place.file(),
                        entry.line() == 0 ? null : source.linesBefore(place) + entry.line(),
                        entry.text(),
                        entry.column(),
                        entry.reason())
                : new Reject(null, null, entry.text(), entry.column(), entry.reason());
        if (source.rejects++ == 0) {
            source.first = reject;
        }
        if (last == null || !place.repeats(last)) {
            last = place;
            first = first == null ? reject : first;
            if (++count <= limit.count()) {
                out.emit(null, reject);
            }
        }
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) {
        if (count > limit.count()) {
            throw TooManyRejects.byCount(limit, count, first);
        }
        for (Source source : sources.values()) {
            if (source.rejects > 0 && (double) source.rejects / (double) source.rows > limit.share()) {
                throw TooManyRejects.byShare(limit, source.rejects, source.rows, source.first);
            } else if (source.isAllBad()) {
                Warnings.refuse(Finding.INPUT_ALL_BAD, TooManyRejects.allBad(source.rejects, source.first));
            }
        }
    }

    /** The number of rejects. A row that several inputs have rejected is one. */
    public long count() {
        return count;
    }
}
