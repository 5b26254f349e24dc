package io.rondo.client;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The values behind {@link JobOptions}. */
record Options(List<Path> classPath, List<Path> sideFiles, Map<String, String> settings, boolean overwriting) {
    static final Options NONE = new Options(List.of(), List.of(), Map.of(), false);

    Options jars(Path... more) {
        return new Options(joined(classPath, more), sideFiles, settings, overwriting);
    }

    Options files(Path... more) {
        return new Options(classPath, joined(sideFiles, more), settings, overwriting);
    }

    Options setting(String name, String value) {
        Map<String, String> all = new HashMap<>(settings);
        all.put(name, value);
        return new Options(classPath, sideFiles, Map.copyOf(all), overwriting);
    }

    Options overwrite() {
        return new Options(classPath, sideFiles, settings, true);
    }

    private static List<Path> joined(List<Path> paths, Path... more) {
        List<Path> all = new ArrayList<>(paths);
        all.addAll(List.of(more));
        return List.copyOf(all);
    }
}
