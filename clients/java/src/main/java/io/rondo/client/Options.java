package io.rondo.client;

import io.rondo.api.SaveMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The values behind {@link JobOptions}. */
record Options(List<Path> classPath, List<Path> sideFiles, Map<String, String> settings, SaveMode mode) {
    static final Options NONE = new Options(List.of(), List.of(), Map.of(), SaveMode.ERROR_IF_EXISTS);

    Options jars(Path... more) {
        return new Options(joined(classPath, more), sideFiles, settings, mode);
    }

    Options files(Path... more) {
        return new Options(classPath, joined(sideFiles, more), settings, mode);
    }

    Options setting(String name, String value) {
        Map<String, String> all = new HashMap<>(settings);
        all.put(name, value);
        return new Options(classPath, sideFiles, Map.copyOf(all), mode);
    }

    Options mode(SaveMode chosen) {
        return new Options(classPath, sideFiles, settings, Objects.requireNonNull(chosen, "mode"));
    }

    private static List<Path> joined(List<Path> paths, Path... more) {
        List<Path> all = new ArrayList<>(paths);
        all.addAll(List.of(more));
        return List.copyOf(all);
    }
}
