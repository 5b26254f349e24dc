package io.rondo.tests.processes;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.base.fault.FaultPoint;
import io.rondo.cli.SubmitCommand;
import io.rondo.client.JobFailed;
import io.rondo.client.JobResult;
import io.rondo.client.Rondo;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.fault.Faults;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.buckets.LakeTables;
import io.rondo.tests.buckets.LakeTables.Row;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A process that runs jobs without a cluster until it is killed. It takes a directory, a database's URL, and a word
 * {@code NAME:WHEN} for each job. If WHEN is a fault point, the job stops there for ever, and with {@code #N} after it, the Nth time; if it is a number, the job goes
 * on after this many points. Either way the process then prints a line.
 */
final class DoomedRuns {
    static final int ROWS = 100;
    static final String REACHED = "reached";

    /** The system property with the bucket's URI. */
    static final String BUCKET = "doomed.bucket";

    private DoomedRuns() {}

    /**
     * Writes the table NAME and, unless that begins with "table", two directories that are not siblings. If it contains
     * "bucket", there is a third in a bucket, and if it contains "lake", there are two Iceberg tables. If it contains
     * "file", its first output is one file, which takes the place of the directory in the bucket. If it contains "copied", it only copies the table NAME_source.
     */
    static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String directory = args.get(0) + "/" + args.get(2);
            if (args.get(2).contains("copied")) {
                var database = Jdbc.database(args.get(1)).password(() -> Postgres.PASSWORD);
                plan.read(database.rows(args.get(2) + "_source", Row.class))
                        .write(database.table(args.get(2), Row.class));
                return;
            }
            Counter seen = plan.counter("test", "rows");
            Dataset<Long, Row> rows = plan.read(Range.of(ROWS, 1)).mapWithKey((id, nothing) -> {
                seen.add(1);
                return new Row(id);
            });
            boolean inBucket = args.get(2).contains("bucket");
            boolean file = args.get(2).contains("file");
            if (file) {
                String parent = inBucket ? System.getProperty(BUCKET) + "/" + args.get(2) : directory + "/one";
                rows.write(Text.table(parent + "/c.txt").asFile());
            }
            if (!args.get(2).startsWith("table")) {
                rows.write(Text.table(directory + "/one/a b")).write(Text.table(directory + "/two/b"));
            }
            if (inBucket && !file) {
                rows.write(Text.table(System.getProperty(BUCKET) + "/" + args.get(2) + "/c"));
            }
            if (args.get(2).contains("lake")) {
                lake(args.get(0), args.get(1), args.get(2)).write(rows);
            }
            rows.write(
                    Jdbc.database(args.get(1)).password(() -> Postgres.PASSWORD).table(args.get(2), Row.class));
        }
    }

    /** Appends the numbers in the new files of NAME/in to the table NAME and to a directory. */
    static final class NewRows implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String directory = args.get(0) + "/" + args.get(2);
            String position =
                    args.get(2).contains("bucket") ? System.getProperty(BUCKET) + "/" + args.get(2) : directory;
            plan.read(Text.lines(directory + "/in").incremental(position + "/position"))
                    .map(line -> new Row(Long.parseLong(line)))
                    .write(Text.values(directory + "/out").mode(SaveMode.APPEND))
                    .write(Jdbc.database(args.get(1))
                            .password(() -> Postgres.PASSWORD)
                            .table(args.get(2), Row.class));
        }
    }

    static LakeTables lake(String directory, String url, String name) {
        return new LakeTables(url, (name.contains("bucket") ? System.getProperty(BUCKET) : directory) + "/lake", name);
    }

    static Rondo engine(String directory) {
        return Rondo.embedded(Map.of("rondo.run-directory", directory + "/runs", "rondo.success-list", "true"));
    }

    /** A job whose name begins with "overwrite" may replace its outputs, and one with "new" is incremental. */
    static JobResult run(Rondo rondo, String directory, String url, String name)
            throws JobFailed, InterruptedException {
        return (name.startsWith("overwrite") ? rondo.overwrite() : rondo)
                .run(name.startsWith("new") ? NewRows.class : Job.class, directory, url, name);
    }

    public static void main(String[] args) {
        for (int i = 2; i < args.length; i++) {
            String[] job = args[i].split(":", 2);
            Faults.under(listener(job[1]), () -> {
                Thread thread = new Thread(() -> runToTheEnd(args[0], args[1], job[0]));
                thread.start();
                return thread;
            });
        }
    }

    /** Takes a WHEN, and the arguments of {@code bin/submit}. */
    static final class Submit {
        private Submit() {}

        public static void main(String[] args) {
            Faults.under(listener(args[0]), () -> {
                SubmitCommand.main(Arrays.copyOfRange(args, 1, args.length));
                return null;
            });
        }
    }

    private static void runToTheEnd(String directory, String url, String name) {
        try (Rondo rondo = engine(directory)) {
            run(rondo, directory, url, name);
            System.out.println("ended");
        } catch (JobFailed | InterruptedException | RuntimeException e) {
            System.out.println(name + " has failed: " + e);
        }
    }

    static Consumer<FaultPoint> listener(String when) {
        PrintStream out = System.out; // a command with --json replaces it
        if (when.matches("\\d+")) {
            AtomicInteger left = new AtomicInteger(Integer.parseInt(when));
            return point -> {
                if (isOfJob(point) && left.getAndDecrement() == 0) {
                    out.println(REACHED);
                }
            };
        }
        String[] place = (when + "#1").split("#");
        AtomicInteger left = new AtomicInteger(Integer.parseInt(place[1]));
        AtomicBoolean stopped = new AtomicBoolean();
        return point -> {
            if (point == FaultPoint.valueOf(place[0]) && left.decrementAndGet() == 0) {
                stopped.set(true);
                out.println(REACHED);
            }
            if (stopped.get() && isOfJob(point)) {
                new Semaphore(0).acquireUninterruptibly();
            }
        };
    }

    /** The others are those of the engine's own journal and store. */
    static boolean isOfJob(FaultPoint point) {
        return point.name().matches("(RUN|OUTPUT|SINK|ATTEMPT)_.*");
    }
}
