package io.rondo.engine.planned.listing;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.base.config.SettingKey;
import io.rondo.engine.data.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Lists the files of an input for a reader that takes them one after the other. */
public final class WholeFiles {
    private WholeFiles() {}

    /**
     * A slice for each file. Throws USER {@code input-missing} if a path matches nothing.
     *
     * @param settings those of a job
     * @param resolve turns a path into a URI
     */
    public static List<FileSlice> of(
            Input<?, ?> input,
            Map<String, String> settings,
            Function<String, Storage> storages,
            Function<String, String> resolve)
            throws IOException {
        InputFiles files = new InputFiles(storages, resolve);
        Optional<String> compression = namedCompression(input, settings);
        List<FileSlice> slices = new ArrayList<>();
        for (String path : input.paths()) {
            files.of(path).forEach(found -> slices.add(found.file().whole(compression)));
        }
        return slices;
    }

    /** What the program names, or else the settings. */
    public static Optional<String> namedCompression(Input<?, ?> input, Map<String, String> settings) {
        SettingKey key = SettingKey.INPUT_COMPRESSION;
        String name = input.compression().isEmpty()
                ? settings.getOrDefault(key.key(), key.defaultValue())
                : input.compression();
        return input.format().decompresses() && !name.equals(key.defaultValue()) ? Optional.of(name) : Optional.empty();
    }
}
