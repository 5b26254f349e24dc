package io.rondo.engine.executed.attempt;

import io.rondo.api.Emitter;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Pair;
import io.rondo.engine.data.disk.Interrupts;
import io.rondo.engine.data.shuffle.EncodedKey;
import io.rondo.engine.executed.io.EncodedRows;
import io.rondo.engine.executed.io.RefusedDirectory;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.table.Texts;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.graph.StepTypes;
import java.io.UncheckedIOException;
import java.util.function.Supplier;

/**
 * The emitter that user code gets. Only the attempt's thread may emit, one record at a time: writers and buffers are
 * not thread-safe, and the order of the records must not depend on threads, or a second attempt would write others. A
 * record of another thread is refused there, and fails the attempt at its next record or progress check.
 *
 * <p>The first failure to write a record stays, and all later records are refused, since a part of it may have been
 * written. Each failure fails the attempt even if user code caught it.
 */
public final class CheckedEmitter<K, V> implements Emitter<K, V> {
    private final AttemptState attempt;
    private final Emitter<K, V> out;
    private final AttemptTimer.Work work;
    private final Thread thread = Thread.currentThread();
    private final boolean anyThread;
    /** True while a record is being written, after a failure, and after the {@link #end}. */
    private boolean writing;
    /** A RuntimeException or an Error. */
    private Throwable failure;

    private long records;

    /**
     * For the attempt's thread.
     *
     * @param work the kind of work that a sampled record's time counts as
     */
    public CheckedEmitter(AttemptState attempt, Emitter<K, V> out, AttemptTimer.Work work) {
        this(attempt, out, work, false);
    }

    /** @param anyThread whether other threads may emit too, because the caller lets only one do so at a time */
    CheckedEmitter(AttemptState attempt, Emitter<K, V> out, AttemptTimer.Work work, boolean anyThread) {
        this.anyThread = anyThread;
        this.attempt = attempt;
        this.work = work;
        this.out = out;
    }

    /** Refuses all further records. The attempt must be cleaned up. */
    void end() {
        writing = true;
    }

    @Override
    public void emit(K key, V value) {
        if (writing || isOnForbiddenThread()) {
            refuse();
        }
        boolean interrupted = Thread.currentThread().isInterrupted();
        attempt.checkCancelled();
        writing = true;
        try {
            if (records % AttemptTimer.SAMPLE == 0) {
                long before = attempt.timer().spent();
                out.emit(key, value);
                attempt.timer().addSample(work, before);
            } else {
                out.emit(key, value);
            }
        } catch (Throwable e) { // some languages throw checked exceptions here
            fail(failure(attempt, decoded(key), decoded(value), e));
        }
        writing = false;
        records += value instanceof EncodedRows rows ? rows.count() : 1;
        Interrupts.restore(interrupted);
    }

    private static Object decoded(Object emitted) {
        return emitted instanceof EncodedKey encoded ? encoded.decode() : emitted;
    }

    /** Takes batches for the place to which this emitter writes, with the same checks, count and first failure. */
    public BatchWriter batches(BatchWriter writer, StepTypes types) {
        return new BatchWriter() {
            @Override
            public void write(Column[] components, int[] rows, int count) {
                if (writing || Thread.currentThread() != thread) {
                    refuse();
                }
                attempt.checkCancelled();
                writing = true;
                AttemptTimer.Work before = attempt.timer().switchTo(work);
                try {
                    writer.write(components, rows, count);
                } catch (Throwable e) {
                    fail(
                            isEngineFailure(e)
                                    ? e
                                    : notSerialisable(attempt, declared(types.keys()), declared(types.values()), e));
                } finally {
                    attempt.timer().switchTo(before);
                }
                writing = false;
                records += count;
            }

            @Override
            public int refusedRow() {
                return writer.refusedRow();
            }
        };
    }

    /** What to report of an exception while a record was written. */
    static Throwable failure(AttemptState attempt, Object key, Object value, Throwable e) {
        if (e instanceof OutOfMemoryError) {
            attempt.position().cursor().sawRecord(Math.max(Texts.length(key), Texts.length(value)));
        }
        return isEngineFailure(e) ? e : notSerialisable(attempt, kind(key), kind(value), e);
    }

    /** Whether to report the exception as it is, and not as a fault of the record. */
    static boolean isEngineFailure(Throwable e) {
        return e instanceof UncheckedIOException
                || e instanceof RondoException
                || e instanceof ConnectorFailure
                || e instanceof RefusedDirectory
                || UserCode.isJvmFailure(e);
    }

    private boolean isOnForbiddenThread() {
        return Thread.currentThread() != thread && !anyThread;
    }

    private void refuse() {
        if (isOnForbiddenThread()) {
            attempt.refuseThread(AttemptState.EMITTED_ELSEWHERE, "emitted a record");
        } else if (attempt.isCleanedUp()) {
            attempt.refuseLateRecord();
        }
        check();
        fail(RondoException.user(
                "emitted-within",
                "A record was emitted while another was being written, by code that writes it: an accessor,"
                        + " a toString, a fold or a partitioner. Emit from map, reduce, setup or cleanup."));
    }

    /** Stores the exception if it is the first failure, and throws the first failure. */
    private void fail(Throwable e) {
        if (failure == null) {
            failure = e;
        }
        check();
    }

    private static RondoException notSerialisable(AttemptState attempt, String key, String value, Throwable e) {
        String start = "A record that was emitted cannot be written: its key is " + key + ", its value " + value + ". ";
        return new Advice(start + e.getClass().getName() + ": ", "")
                .on(RondoException.user("not-serialisable", start + attempt.describe(e), e));
    }

    private static String kind(Object object) {
        if (object instanceof Pair pair) { // as a sort sends the user's key and value
            return "a pair of " + kind(pair.key()) + " and " + kind(pair.value());
        }
        return object == null ? "null" : "a " + object.getClass().getName();
    }

    private static String declared(Supplier<DataType> type) {
        Class<?> known = StepTypes.known(type).<Class<?>>map(DataType::type).orElse(Object.class);
        return known == Void.class ? "null" : "a " + known.getName();
    }

    /** Throws the first failure, if there is one. */
    public void check() {
        attempt.checkThreads();
        Throwable first = failure;
        if (first instanceof Error error) {
            throw error;
        }
        if (first != null) {
            throw (RuntimeException) first;
        }
    }

    public long records() {
        return records;
    }
}
