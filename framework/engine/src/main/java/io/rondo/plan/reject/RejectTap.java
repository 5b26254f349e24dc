package io.rondo.plan.reject;

import io.rondo.api.Emitter;
import io.rondo.api.Reject;
import io.rondo.api.RejectLimit;

/** Where the rejects of one step leave it, in one attempt. Until it is connected it drops them, as a sample needs. */
public final class RejectTap {
    /**
     * A task that exceeds the job's limit by so many gives up, since the rest of a huge input may be as bad. Below that,
     * it is worth going on for the exact count and the first line.
     */
    private static final int HOPELESS = 100_000;

    private final int number;
    private final RejectLimit limit;
    private Emitter<Object, Object> out;
    private long rejects;

    /** @param number differs among the taps of one shuffle */
    public RejectTap(int number, RejectLimit limit) {
        this.number = number;
        this.limit = limit;
    }

    /** @param shuffle takes the records of {@link RejectCodecs} */
    public void connect(Emitter<Object, Object> shuffle) {
        out = shuffle;
    }

    void add(String file, long slice, long position, Entry reject) {
        if (out == null) {
            return;
        }
        Place place = new Place(file, slice, position, number);
        if (++rejects - HOPELESS > limit.count()) {
            throw TooManyRejects.inOneTask(
                    limit,
                    new Reject(place.hasFile() ? file : null, null, reject.text(), reject.column(), reject.reason()));
        }
        out.emit(place, reject);
    }

    void end(String file, long slice, long lines, long rows) {
        if (out != null) {
            out.emit(new Place(file, slice, Place.END, number), Entry.ofEnd(lines, rows));
        }
    }
}
