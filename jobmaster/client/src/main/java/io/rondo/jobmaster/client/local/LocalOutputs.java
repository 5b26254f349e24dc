package io.rondo.jobmaster.client.local;

import io.rondo.api.Emitter;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.base.config.SettingKey;
import io.rondo.plan.compress.CompressedOutput;
import io.rondo.plan.graph.OutputPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** The part files of one task, in memory. */
final class LocalOutputs {
    private final IntFunction<String> partNames;
    private final List<OutputPlan<?, ?>> plans;
    private final String compression;
    /** By the output's name. */
    private final Map<String, Part> parts = new LinkedHashMap<>();

    private record Part(String name, RecordWriter<Object, Object> writer, ByteArrayOutputStream bytes) {}

    LocalOutputs(IntFunction<String> partNames, List<OutputPlan<?, ?>> plans, Map<String, String> settings) {
        this.partNames = partNames;
        this.plans = plans;
        this.compression = settings.getOrDefault(SettingKey.OUTPUT_COMPRESSION.key(), "none");
    }

    /** Opens the task's file in a main output. */
    Emitter<Object, Object> main(int index) {
        OutputPlan<?, ?> output = plans.get(index);
        part(output);
        return (key, value) -> write(output, key, value);
    }

    /** Finds an output that is written by name. */
    OutputPlan<?, ?> named(String output) {
        return plans.stream()
                .filter(plan -> plan.name().equals(output) && !plan.main())
                .findFirst()
                .orElseThrow(() -> OutputPlan.unknown(output));
    }

    void write(OutputPlan<?, ?> output, Object key, Object value) {
        try {
            part(output).writer().write(key, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Part part(OutputPlan<?, ?> output) {
        return parts.computeIfAbsent(output.name(), name -> open(output));
    }

    @SuppressWarnings("unchecked")
    private Part open(OutputPlan<?, ?> output) {
        OutputFormat<Object, Object> format =
                CompressedOutput.bySetting((OutputFormat<Object, Object>) output.format(), compression);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        OutputFile file = new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                bytes.write(source, offset, length);
            }

            @Override
            public void close() {
                // memory needs no closing
            }
        };
        try {
            return new Part(partNames.apply(plans.indexOf(output)) + format.suffix(), format.open(file), bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds the finished files to those of other tasks: output, then file name, then content. */
    void finish(Map<String, Map<String, byte[]>> results) throws IOException {
        for (Map.Entry<String, Part> part : parts.entrySet()) {
            part.getValue().writer().close();
            results.computeIfAbsent(part.getKey(), output -> new TreeMap<>())
                    .put(part.getValue().name(), part.getValue().bytes().toByteArray());
        }
    }
}
