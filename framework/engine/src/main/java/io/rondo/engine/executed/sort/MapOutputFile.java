package io.rondo.engine.executed.sort;

import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.MapOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes one map output of all shuffles that a task sends: the segments of each follow those of the one before. */
public final class MapOutputFile implements AutoCloseable {
    private final List<MapOutputBuilder<Object, Object>> builders = new ArrayList<>();

    /** @param file written by {@link #finish}; must not exist */
    public MapOutputFile(
            List<ShuffleShape<Object, Object>> shuffles, DataSettings settings, Path file, AttemptTimer timer) {
        for (ShuffleShape<Object, Object> shape : shuffles) {
            builders.add(new MapOutputBuilder<>(shape, settings.sharedBy(shuffles.size()), file, timer));
        }
    }

    /** Takes the records of the shuffle with this index. */
    public MapOutputBuilder<Object, Object> shuffle(int index) {
        return builders.get(index);
    }

    /** Writes the file. To be called once, if there is a shuffle. */
    public MapOutput finish() throws IOException {
        MapOutput all = null;
        for (MapOutputBuilder<Object, Object> builder : builders) {
            all = all == null ? builder.finish() : all.followedBy(builder.finish());
            builder.close();
        }
        return all;
    }

    /** Deletes the spills, and the file unless it was finished. */
    @Override
    public void close() throws IOException {
        for (MapOutputBuilder<Object, Object> builder : builders) {
            builder.close();
        }
    }
}
