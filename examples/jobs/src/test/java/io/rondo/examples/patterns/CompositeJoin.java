package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Merges two tables that are partitioned and sorted alike, part by part and without a shuffle. Keys on the right are
 * unique. The tasks open the files themselves, so the tables must be in a directory that all workers see.
 */
public final class CompositeJoin implements Program {
    @Override
    public void define(Plan plan, Args args) {
        Path left = Path.of(args.get(0));
        Path right = Path.of(args.get(1));
        int parts = (int) args.number(3);
        plan.read(Range.of(parts, parts))
                .mapWithKey((part, none) -> "part-r-%05d".formatted(part))
                .map(
                        (part, name, out) -> merge(left.resolve(name), right.resolve(name), out),
                        String.class,
                        String.class)
                .write(Text.table(args.get(2)));
    }

    private static void merge(Path leftPart, Path rightPart, Emitter<String, String> out) throws IOException {
        try (var lefts = Files.newBufferedReader(leftPart);
                var rights = Files.newBufferedReader(rightPart)) {
            String[] right = row(rights);
            for (String[] left = row(lefts); left != null; left = row(lefts)) {
                while (right != null && right[0].compareTo(left[0]) < 0) {
                    right = row(rights);
                }
                if (right != null && right[0].equals(left[0])) {
                    out.emit(left[0], left[1] + "\t" + right[1]);
                }
            }
        }
    }

    private static String[] row(BufferedReader lines) throws IOException {
        String line = lines.readLine();
        return line == null ? null : line.split("\t", 2);
    }
}
