package io.rondo.engine.executed.local;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.io.InputPosition;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.planned.physical.Shuffle;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** What a local run gives the operators of a task. It counts nothing, and each task loads its own tables. */
record LocalBatches(InputPosition position, Path scratch, Function<Shuffle, List<SegmentSource>> shuffles)
        implements BatchHost {
    @Override
    public Cursor cursor() {
        return position.cursor();
    }

    @Override
    public void failed() {
        position.keepCursor();
    }

    @Override
    public void failedAt(Object key) {
        position.failedAt(key);
    }

    @Override
    public List<SegmentSource> allSegments(Shuffle shuffle) {
        return shuffles.apply(shuffle);
    }

    @Override
    public <T> T shared(int operator, Class<T> type, Load<T> load) throws Exception {
        return load.call(ParallelWork.ALONE);
    }
}
