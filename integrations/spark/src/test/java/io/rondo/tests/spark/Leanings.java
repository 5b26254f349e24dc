package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.Workflow;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Runs ten programs that lean on their surroundings, and writes the row or the error code of each to the file {@code outcomes}. */
@SuppressWarnings({"DefaultCharset", "StringCaseLocaleUsage", "JavaUtilDate", "DefaultLocale"})
final class Leanings implements Workflow {
    private static final Instant LATE = Instant.parse("2026-03-01T23:30:00Z");

    @Override
    public void run(Jobs jobs, Args args) throws Exception {
        List<String> outcomes = new ArrayList<>();
        for (Class<? extends OneRow> program : List.of(
                Day.class,
                Weekday.class,
                Decimal.class,
                UpperCase.class,
                Bytes.class,
                Variable.class,
                Property.class,
                RelativePath.class,
                Salt.class,
                LoadTime.class)) {
            Path output = Path.of(program.getSimpleName()).toAbsolutePath();
            try {
                jobs.run(program, "file:" + output);
                try (Stream<Path> files = Files.list(output)) {
                    Path part = files.filter(
                                    file -> file.getFileName().toString().startsWith("part"))
                            .findFirst()
                            .orElseThrow();
                    outcomes.add(program.getSimpleName() + " "
                            + Files.readString(part).strip());
                }
            } catch (JobFailed e) {
                outcomes.add(program.getSimpleName() + " " + e.code());
            }
        }
        Files.write(Path.of("outcomes"), outcomes);
    }

    abstract static class OneRow implements Program {
        @Override
        public void define(Plan plan, Args args) {
            row(plan.createDataset(List.of("izmir ü"), String.class)).write(Text.values(args.get(0)));
        }

        abstract Dataset<Long, ?> row(Dataset<Long, String> word);
    }

    static final class Day extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            return word.map(any -> LocalDate.ofInstant(LATE, ZoneId.systemDefault()));
        }
    }

    static final class Weekday extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            return word.map(any -> new SimpleDateFormat("EEEE").format(Date.from(LATE)));
        }
    }

    static final class Decimal extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            return word.map(any -> String.format("%.1f", 1.5));
        }
    }

    static final class UpperCase extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            return word.map(text -> text.toUpperCase());
        }
    }

    static final class Bytes extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            return word.map(text -> text.getBytes().length);
        }
    }

    static final class Variable extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            return word.map(any -> System.getenv().getOrDefault("LC_ALL", "none"));
        }
    }

    static final class Property extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            String shop = System.getProperty("shop", "none");
            return word.map(any -> shop);
        }
    }

    static final class RelativePath extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            return word.map(any -> new File("stops.txt").exists());
        }
    }

    static final class Salt extends OneRow {
        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            UUID salt = UUID.randomUUID();
            return word.map(text -> salt + text);
        }
    }

    static final class LoadTime extends OneRow {
        @SuppressWarnings("TimeInStaticInitializer") // as a careless program has it
        private static final Instant NOW = Instant.now();

        @Override
        Dataset<Long, ?> row(Dataset<Long, String> word) {
            return word.map(any -> NOW);
        }
    }
}
