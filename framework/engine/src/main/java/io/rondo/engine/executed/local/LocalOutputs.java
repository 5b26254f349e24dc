package io.rondo.engine.executed.local;

import io.rondo.api.io.OutputFile;
import io.rondo.base.config.SettingKey;
import io.rondo.engine.executed.io.OutputHost;
import io.rondo.engine.planned.job.JobPlanner;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the part files of a job in memory.
 *
 * @param files the content of each closed file, by its output's name and its path
 */
record LocalOutputs(String job, JobPlanner.PlannedJob planned, Map<String, Map<String, byte[]>> files)
        implements OutputHost {
    @Override
    public int attempt() {
        return 1;
    }

    @Override
    public String compression() {
        return planned.settings().getOrDefault(SettingKey.OUTPUT_COMPRESSION.key(), "none");
    }

    @Override
    public OutputFile create(int output, String path) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        return new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                bytes.write(source, offset, length);
            }

            @Override
            public void close() {
                files.computeIfAbsent(planned.outputs().get(output).name(), name -> new TreeMap<>())
                        .computeIfAbsent(path, absent -> bytes.toByteArray());
            }
        };
    }

    @Override
    public Path scratch() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }
}
