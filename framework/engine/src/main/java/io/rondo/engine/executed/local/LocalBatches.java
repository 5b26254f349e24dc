package io.rondo.engine.executed.local;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.executed.io.InputPosition;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.planned.physical.Shuffle;
import java.nio.file.Path;
import java.util.function.Function;

/** What a local run gives the operators of a task. It counts nothing, and each task loads its own tables. */
record LocalBatches(InputPosition position, Path scratch, Function<Shuffle, LocalShuffle<Object, Object>> shuffles)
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
    public void readAll(Shuffle shuffle, Visitor visitor) throws Exception {
        shuffles.apply(shuffle).readAll(visitor);
    }

    @Override
    public <T> T shared(int operator, Class<T> type, Load<T> load) throws Exception {
        return load.call(ParallelWork.ALONE);
    }
}
