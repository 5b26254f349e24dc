package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.Workflow;
import io.rondo.jdbc.Jdbc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Takes a database's URL and names with commas, and runs a job for each name, all at once. Each writes the table of that
 * name and two outputs in the directory of that name, and adds how it has ended to {@code NAME/ends}.
 *
 * <p>The driver takes each step for one output after the other. Sinks between the outputs stop it for ever where a file
 * such as {@code NAME/stop-publish-2} says so, and rename that file to {@code stopped}. Each step that they
 * reach leaves a file such as {@code NAME/at-publish-2}.
 */
final class GatedJobs implements Workflow {
    static final int ROWS = 100;

    record Row(long id) {}

    @Override
    public void run(Jobs jobs, Args args) throws Exception {
        String url = args.get(0);
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> runs = new ArrayList<>();
        for (String name : args.get(1).split(",")) {
            runs.add(threads.submit(() -> Files.writeString(
                    Path.of(name, "ends"),
                    end(jobs, url, name) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND)));
        }
        threads.shutdown();
        for (Future<?> run : runs) {
            run.get();
        }
    }

    private static String end(Jobs jobs, String url, String name) throws InterruptedException {
        try {
            jobs.run(Job.class, url, name);
            return "succeeded";
        } catch (JobFailed e) {
            System.err.println(e.getMessage());
            return e.code();
        }
    }

    static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String name = args.get(1);
            plan.read(Range.of(ROWS, 1))
                    .mapWithKey((id, nothing) -> new Row(id))
                    .write(new Gate(name, 0))
                    .write(Text.table(name + "/out/a"))
                    .write(new Gate(name, 1))
                    .write(Jdbc.database(args.get(0)).table(name, Row.class))
                    .write(new Gate(name, 2))
                    .write(Text.table(name + "/out/b"))
                    .write(new Gate(name, 3));
        }
    }

    private record Gate(String directory, int position) implements Sink<Long, Row>, Committer {
        @Override
        public String name() {
            return "gate " + position + " of " + directory;
        }

        private void pass(String step) throws IOException, InterruptedException {
            Files.write(Path.of(directory, "at-" + step + "-" + position), new byte[0]);
            Path stop = Path.of(directory, "stop-" + step + "-" + position);
            if (Files.exists(stop)) {
                Files.move(stop, stop.resolveSibling("stopped"));
                new CountDownLatch(1).await();
            }
        }

        @Override
        public SinkWriter<Long, Row> open(Attempt attempt) {
            return new SinkWriter<>() {
                @Override
                public void write(Long key, Row row) {}

                @Override
                public String prepare() {
                    return "";
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public Committer committer(String job, long call) {
            return this;
        }

        @Override
        public void reserve() throws Exception {
            pass("reserve");
        }

        @Override
        public String prepare(List<String> written) throws Exception {
            pass("prepare");
            return "";
        }

        @Override
        public void publish(String prepared) throws Exception {
            pass("publish");
        }

        @Override
        public void clean(Optional<String> published) throws Exception {
            pass("clean");
        }
    }
}
