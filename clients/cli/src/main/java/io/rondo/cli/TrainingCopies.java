package io.rondo.cli;

import io.rondo.command.ExitCode;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.SplittableRandom;

/** The conversions of a {@link TrainingRun}, between single files of the usual formats. */
final class TrainingCopies {
    private static final int ROWS = 3000;

    /** Each file is made of the one before it. */
    private static final List<String> FILES =
            List.of("a.csv", "b.parquet", "c.jsonl", "d.parquet", "e.parquet", "f.csv");

    private TrainingCopies() {}

    /** Returns whether all have succeeded. */
    static boolean run(Path directory) throws IOException {
        write(directory.resolve(FILES.get(0)));
        boolean succeeded = true;
        for (int i = 1; i < FILES.size(); i++) {
            String[] words = {"-D", "rondo.cluster=", directory + "/" + FILES.get(i - 1), directory + "/" + FILES.get(i)
            };
            succeeded &= new CopyCommand().execute(words) == ExitCode.SUCCEEDED;
        }
        return succeeded;
    }

    /** Has the usual types, few and many distinct values, nulls and quotes. */
    private static void write(Path file) throws IOException {
        var random = new SplittableRandom(1);
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("id,count,price,ratio,flag,day,time,kind,name,remark\n");
            for (int row = 0; row < ROWS; row++) {
                LocalDateTime time = LocalDateTime.of(2000, 1, 1, 0, 0, 1).plusMinutes(random.nextInt(1 << 20));
                out.write(String.join(
                        ",",
                        Integer.toString(row),
                        row % 50 == 0 ? "" : Integer.toString(random.nextInt(-10, 1000)),
                        random.nextInt(10_000) + "." + random.nextInt(10) + "5",
                        "0." + random.nextInt(10_000) + "1",
                        Boolean.toString(random.nextBoolean()),
                        time.toLocalDate().toString(),
                        time.toString(),
                        "k" + random.nextInt(30),
                        "name".repeat(random.nextInt(1, 6)) + " " + random.nextInt(5000),
                        remark(random)));
                out.write('\n');
            }
        }
    }

    private static String remark(SplittableRandom random) {
        int kind = random.nextInt(100);
        return kind < 50 ? "" : kind < 99 ? "r" + Long.toHexString(random.nextLong()) : "\"é, \"\"so\"\"\"";
    }
}
