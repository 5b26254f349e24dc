package io.rondo.cli;

import io.rondo.base.config.SettingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The part of the {@link TrainingRun} that submits a source file: once to compile it and run it in batches, and once to
 * find it compiled and replace its output.
 */
final class TrainingSource {
    private static final String PROGRAM = """
            import io.rondo.api.*;
            import java.util.*;

            public class Count implements Program {
                record Word(String text, int length) {}

                @Override
                public void define(Plan plan, Args args) {
                    List<String> ignored = List.of("a", "the");
                    plan.read(Text.lines(args.get(0)))
                            .flatMap(line -> line.split(" "))
                            .filter(word -> !ignored.contains(word))
                            .map(word -> new Word(word + "!", word.length()))
                            .groupBy(Word::text)
                            .aggregate(Aggregates.count())
                            .write(Text.table(args.get(1)));
                }
            }
            """;

    private TrainingSource() {}

    /** Returns whether the jobs succeeded, which they do not on a Java without a compiler. */
    static boolean run(Path directory, Path input) throws IOException {
        String source =
                Files.writeString(directory.resolve("Count.java"), PROGRAM).toString();
        String output = directory.resolve("counts").toString();
        return TrainingRun.submit("-D", SettingKey.BATCH_THRESHOLD.key() + "=0", source, input.toString(), output)
                && TrainingRun.submit("--overwrite", source, input.toString(), output);
    }
}
