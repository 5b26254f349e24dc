package io.rondo.engine.recorded.reject;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import java.util.Optional;
import java.util.function.Supplier;

/** Stands right before a {@link RefusingSink}, and rejects the rows that its writer would refuse. */
public final class SinkScreen implements Mapper<Object, Object, Object, Object> {
    /** Stands for the good rows that a sink has already, beside which its rejects are no share worth judging. */
    private static final long UNSEEN_ROWS = 1L << 40;

    private final String sink;
    private final Supplier<RefusingSink.Judge> writer;
    private final RejectTap tap;
    private long records;

    /**
     * @param writer gives null in a sample, which writes nothing
     * @param seesAll false if the sink gets only the rows that it lacks
     */
    public SinkScreen(String sink, Supplier<RefusingSink.Judge> writer, RejectTap tap, boolean seesAll) {
        this.records = seesAll ? 0 : UNSEEN_ROWS;
        this.sink = sink;
        this.writer = writer;
        this.tap = tap;
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) {
        records++;
        RefusingSink.Judge judge = writer.get();
        Optional<RefusingSink.Refusal> refusal = judge == null ? Optional.empty() : judge.refusalOf(value);
        if (refusal.isEmpty()) {
            out.emit(key, value);
        } else {
            reject(RowText.of(value), refusal.get());
        }
    }

    private void reject(String text, RefusingSink.Refusal refusal) {
        String column = refusal.column();
        tap.add(text, column.isEmpty() ? null : column, sink + ": " + refusal.reason());
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) throws Exception {
        RefusingSink.Judge judge = writer.get();
        if (judge != null) {
            judge.withdrawRefused(this::reject);
        }
        tap.end(RowLocation.NO_FILE, 0, 0, records);
    }
}
