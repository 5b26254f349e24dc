package io.rondo.engine.executed.sampling;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.planned.physical.Shuffle;
import java.nio.file.Path;
import java.util.List;

/** The steps of a sample get no batches and no tables. They run at the submitter, which keeps no account of memory or records. */
final class SamplingBatches implements BatchHost {
    @Override
    public Cursor cursor() {
        throw SamplingHost.notSampled();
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
        throw SamplingHost.notSampled();
    }

    @Override
    public void spilled(long bytes) {}

    @Override
    public void reserve(long bytes) {}

    @Override
    public DataSettings sortSettings() {
        throw SamplingHost.notSampled();
    }

    @Override
    public void pinTable(Shuffle shuffle, long bytes) {}

    @Override
    public List<SegmentSource> allSegments(Shuffle shuffle) {
        throw SamplingHost.notSampled();
    }

    @Override
    public <T> T shared(int operator, Class<T> type, Load<T> load) {
        throw SamplingHost.notSampled();
    }

    @Override
    public void sent(long records) {}

    @Override
    public void grouped(long groups) {}
}
