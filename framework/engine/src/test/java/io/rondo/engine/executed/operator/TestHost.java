package io.rondo.engine.executed.operator;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.planned.physical.Shuffle;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Gives operators a cursor and a scratch directory, and counts their spills. */
final class TestHost implements BatchHost {
    private final Supplier<Path> scratch;
    private final Cursor cursor = new Cursor(new KeyOrigins(Shape.NOTHING));
    int spills;

    long groups;

    TestHost(Supplier<Path> scratch) {
        this.scratch = scratch;
    }

    @Override
    public Cursor cursor() {
        return cursor;
    }

    @Override
    public void failed() {}

    @Override
    public void failedAt(Object key) {}

    @Override
    public Throwable unwritable(Object key, Object value, Throwable e) {
        return e;
    }

    @Override
    public void progress() {}

    @Override
    public Path scratch() {
        return scratch.get();
    }

    @Override
    public void spilled(long bytes) {
        spills++;
    }

    @Override
    public void reserve(long bytes) {}

    @Override
    public DataSettings sortSettings() {
        return TestSegments.settings(1 << 20, scratch());
    }

    @Override
    public void pinTable(Shuffle shuffle, long bytes) {}

    @Override
    public List<SegmentSource> allSegments(Shuffle shuffle) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> T shared(int operator, Class<T> type, Load<T> load) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void sent(long records) {}

    @Override
    public void grouped(long more) {
        groups += more;
    }
}
