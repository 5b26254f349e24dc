package io.rondo.engine.executed.attempt;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.planned.physical.Shuffle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The memory, scratch files and shared tables of one attempt, and what its steps on batches have counted. For one thread. */
final class AttemptBatches implements BatchHost {
    private final AttemptState attempt;
    private final AttemptJob job;
    private final AttemptHost host;
    private final ShuffleInputs shuffles;
    private final Turn turn;
    private long offered;
    private long groups;

    AttemptBatches(AttemptState attempt, AttemptJob job, AttemptHost host, ShuffleInputs shuffles, Turn turn) {
        this.turn = turn;
        this.attempt = attempt;
        this.job = job;
        this.host = host;
        this.shuffles = shuffles;
    }

    @Override
    public Cursor cursor() {
        return attempt.position().cursor();
    }

    @Override
    public void failed() {
        attempt.position().keepCursor();
    }

    @Override
    public void failedAt(Object key) {
        attempt.position().failedAt(key);
    }

    @Override
    public Throwable unwritable(Object key, Object value, Throwable e) {
        return CheckedEmitter.failure(attempt, key, value, e);
    }

    @Override
    public void progress() {
        attempt.checkCancelled();
    }

    @Override
    public Path scratch() throws IOException {
        return Files.createDirectories(job.scratch());
    }

    @Override
    public void spilled(long bytes) {
        attempt.timer().spilled(bytes);
    }

    @Override
    public void reserve(long bytes) {
        host.memory().need(bytes);
    }

    @Override
    public DataSettings sortSettings() {
        return settings(true);
    }

    /** @param sorts whether to take the least memory of a sort now, before segments take all that there is */
    DataSettings settings(boolean sorts) {
        long least = job.memory().equalShare() / 4;
        host.memory().need(sorts ? least : 0);
        return new DataSettings(least, job.scratch(), host.memory(), attempt.timer(), attempt::checkCancelled);
    }

    @Override
    public void pinTable(Shuffle shuffle, long bytes) {
        host.memory().pin(List.of(job.shared(), shuffle.id()), bytes, attempt::checkCancelled);
    }

    @Override
    public List<SegmentSource> allSegments(Shuffle shuffle) throws Exception {
        return shuffles.allSegments(shuffle);
    }

    @Override
    public <T> T shared(int number, Class<T> type, Load<T> load) throws Exception {
        boolean hadTurn = turn.giveUp(); // a sender of the table may be waiting for it
        T table = job.shared().tables().get(number, type, load, attempt::checkCancelled);
        if (hadTurn) {
            turn.take();
        }
        return table;
    }

    @Override
    public void sent(long records) {
        offered += records;
    }

    @Override
    public void grouped(long more) {
        groups += more;
    }

    /** The records that the steps have left for shuffles, beyond those that their emitters have counted. */
    long offered() {
        return offered;
    }

    /** The groups of a partition that has come as chunks. */
    long groups() {
        return groups;
    }
}
