package io.rondo.tests.spark;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoSerializable;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Range;
import io.rondo.api.Reject;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.JobResult;
import io.rondo.client.Jobs;
import io.rondo.client.PortableProgram;
import io.rondo.client.Workflow;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.testing.graph.Expected.Found;
import io.rondo.testing.graph.Habit;
import io.rondo.testing.graph.RandomGraph;
import io.rondo.testing.graph.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.apache.spark.SparkEnv;

/**
 * Runs many jobs in one application, and throws if a result is wrong. Takes the first seed, the number of random
 * graphs, and their habits.
 */
final class SameResults implements Workflow {
    private static final int JOBS_AT_ONCE = 3;

    record Row(long id, String name) {}

    @Override
    public void run(Jobs jobs, Args args) throws Exception {
        require(true, SparkEnv.get().conf().getBoolean("spark.authenticate", false));
        formatsPassThroughAFileSystemOfHadoop(jobs);
        programsSeeRondosKryo(jobs);
        aPartitionMayBeLargerThanItsMemory(jobs);
        anOutputIsReplacedOnlyOnRequest(jobs);
        recordsGoToTheirDirectories(jobs);
        partitionsAreAddedToAndReplaced(jobs);
        badRowsAreSetAside(jobs);
        refused("unknown-scheme", jobs, plan -> rows(plan).write(Csv.rows("rondo:/out")));
        refused("unknown-scheme", jobs, plan -> rows(plan).write(Csv.rows("nothing:/out")));
        ExecutorService threads = Executors.newFixedThreadPool(JOBS_AT_ONCE);
        try {
            for (Future<?> graph : LongStream.range(0, args.number(1))
                    .mapToObj(i ->
                            threads.submit(() -> aRandomGraphGivesWhatListsGive(jobs, args.number(0) + i, args.get(2))))
                    .toList()) {
                graph.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Trial.Grade aRandomGraphGivesWhatListsGive(Jobs plain, long seed, String habits) throws Exception {
        Path directory = Path.of("seed" + seed).toAbsolutePath();
        return Trial.of(new RandomGraph(seed, Habit.parse(habits)), directory, (arguments, settings, out) -> {
            Jobs jobs = plain;
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                jobs = jobs.setting(setting.getKey(), setting.getValue());
            }
            return Found.in(
                    out,
                    jobs.run(RandomGraph.Job.class, arguments.toArray(String[]::new))
                            .counters());
        });
    }

    private static Dataset<Long, Row> rows(Plan plan) {
        return plan.read(Range.of(2, 1)).mapWithKey((id, nothing) -> new Row(id, "name " + id));
    }

    private static void formatsPassThroughAFileSystemOfHadoop(Jobs jobs) throws Exception {
        jobs.run(plan -> rows(plan)
                .write(Parquet.rows("viewfs:/data/rows/parquet"))
                .write(Avro.rows("viewfs:/data/rows/avro"))
                .write(Csv.rows("viewfs:/data/rows/csv"))
                .write(Json.rows("viewfs:/data/rows/json")));
        require(
                List.of(4L, 4L),
                jobs.collect(plan -> plan.read(Parquet.rows("viewfs:/data/rows/parquet", Row.class))
                        .union(plan.read(Avro.rows("viewfs:/data/rows/avro", Row.class)))
                        .union(plan.read(Csv.rows("viewfs:/data/rows/csv", Row.class)))
                        .union(plan.read(Json.rows("viewfs:/data/rows/json", Row.class)))
                        .groupBy(Row::toString)
                        .count()));
    }

    /** Spark's Kryo has no variable-length doubles. */
    static final class Measured implements KryoSerializable {
        private transient double value;

        @Override
        public void write(Kryo kryo, Output out) {
            out.writeVarDouble(1.5, 10, true);
        }

        @Override
        public void read(Kryo kryo, Input in) {
            value = in.readVarDouble(10, true);
        }
    }

    private static void programsSeeRondosKryo(Jobs jobs) throws Exception {
        require(
                List.of(1.5, 1.5),
                jobs.collect(plan ->
                        rows(plan).map(row -> new Measured()).byKey().records().map(measured -> measured.value)));
    }

    /** The engine has 128 MiB here. Equal keys must come in the order of their tasks and of their emission. */
    private static void aPartitionMayBeLargerThanItsMemory(Jobs jobs) throws Exception {
        require(
                List.of(1_500L),
                jobs.collect(plan -> plan.read(Range.of(1_500, 5))
                        .mapWithKey((id, nothing) -> new Row(id, "x".repeat(100_000)))
                        .groupBy(row -> "all")
                        .mapGroups(rows -> {
                            long next = 0;
                            for (Row row : rows) {
                                require(next++, row.id());
                            }
                            return next;
                        })));
    }

    private static void anOutputIsReplacedOnlyOnRequest(Jobs jobs) throws Exception {
        jobs.run(plan -> rows(plan).map(Row::id).write(Text.table("replaced")));
        PortableProgram names = plan -> rows(plan).map(Row::name).write(Text.table("replaced"));
        refused("output-exists", jobs, names);
        jobs.overwrite().run(names);
        require("0\tname 0\n1\tname 1\n", Files.readString(Path.of("replaced/part-m-00000")));
    }

    private static void recordsGoToTheirDirectories(Jobs jobs) throws Exception {
        jobs.run(plan -> rows(plan).map(Row::id).write(Text.table("viewfs:/data/divided"), id -> "id=" + id));
        require(List.of("1\t1"), jobs.collect(plan -> plan.read(Text.lines("divided/id=1"))));
    }

    private static void partitionsAreAddedToAndReplaced(Jobs jobs) throws Exception {
        String days = "viewfs:/data/days";
        PortableProgram both = plan -> rows(plan).write(Csv.rows(days), "id", Row::id);
        jobs.mode(SaveMode.APPEND).run(both);
        jobs.mode(SaveMode.APPEND).run(both);
        jobs.mode(SaveMode.OVERWRITE_PARTITIONS)
                .run(plan -> plan.read(Csv.rows(days + "/id=1", Row.class))
                        .map(row -> new Row(row.id(), "new"))
                        .write(Csv.rows(days), "id", Row::id));
        require(
                List.of("name 0", "name 0", "new", "new"),
                jobs.collect(plan ->
                        plan.read(Csv.rows(days, Row.class)).map(Row::name).sortedBy(name -> name)));
    }

    private static void badRowsAreSetAside(Jobs jobs) throws Exception {
        Files.writeString(Path.of("ids.csv"), "id,name\n" + "1,a name\n".repeat(2000) + "two,b\n");
        Jobs cut = jobs.setting("rondo.split-size", "8k");
        JobResult result = cut.setting("rondo.rejects", "bad-ids")
                .run(plan -> plan.read(Csv.rows("ids.csv", Row.class))
                        .groupBy(Row::name)
                        .count()
                        .write(Text.table("good-ids")));
        require(1L, result.counter("rondo", "rejected-rows"));
        require(
                List.of("2002 two,b"),
                jobs.collect(plan -> plan.read(Json.rows("bad-ids", Reject.class))
                        .map(reject -> reject.line() + " " + reject.text())));
    }

    private static void refused(String code, Jobs jobs, PortableProgram program) throws InterruptedException {
        try {
            throw new AssertionError("not refused: " + jobs.run(program));
        } catch (JobFailed e) {
            require(code, e.code());
            require(Optional.empty(), e.job());
        }
    }

    private static void require(Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new AssertionError("expected " + expected + ", but found " + found);
        }
    }
}
