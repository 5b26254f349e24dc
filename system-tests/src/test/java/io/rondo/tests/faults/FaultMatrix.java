package io.rondo.tests.faults;

import io.rondo.base.lifecycle.Closer;
import io.rondo.testing.postgres.Postgres;
import io.rondo.tests.faults.FaultCase.Outputs;
import io.rondo.tests.faults.FaultRun.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.MiniDFSCluster;

/** Runs cases on several clusters in parallel, since a case mostly waits for timeouts. */
final class FaultMatrix implements AutoCloseable {
    private final Path directory;
    private final List<FaultCase> cases;
    private final int clusters;
    private final MiniDFSCluster hdfs;

    FaultMatrix(Path directory, List<FaultCase> cases, int clusters) throws IOException {
        this.directory = directory;
        this.cases = cases;
        this.clusters = Math.min(clusters, Math.max(1, cases.size()));
        boolean wanted = cases.stream().anyMatch(one -> one.outputs() == Outputs.HDFS || one.outputs() == Outputs.ALL);
        this.hdfs = wanted ? startHdfs() : null;
    }

    private MiniDFSCluster startHdfs() throws IOException {
        Configuration configuration = new Configuration();
        configuration.set(
                MiniDFSCluster.HDFS_MINIDFS_BASEDIR, directory.resolve("hdfs").toString());
        MiniDFSCluster started =
                new MiniDFSCluster.Builder(configuration).numDataNodes(1).build();
        started.waitActive();
        return started;
    }

    /** Results in the order of the cases. */
    List<Result> results() throws Exception {
        Result[] results = new Result[cases.size()];
        Queue<Integer> left = new ConcurrentLinkedQueue<>();
        for (int i = 0; i < cases.size(); i++) {
            left.add(i);
        }
        List<Thread> runners = new ArrayList<>();
        AtomicInteger done = new AtomicInteger();
        for (int i = 0; i < clusters; i++) {
            Path own = Files.createDirectories(directory.resolve("cluster-" + i));
            Thread runner = new Thread(() -> runAll(own, left, results, done), "runner-" + i);
            runners.add(runner);
            runner.start();
        }
        for (Thread runner : runners) {
            runner.join();
        }
        return List.of(results);
    }

    private void runAll(Path own, Queue<Integer> left, Result[] results, AtomicInteger done) {
        Closer parts = new Closer();
        FaultCluster cluster = null;
        TrialDirectories site = null;
        for (Integer next = left.poll(); next != null; next = left.poll()) {
            FaultCase one = cases.get(next);
            try {
                if (cluster == null) {
                    cluster = parts.add(new FaultCluster(Files.createDirectories(own.resolve("from-" + next))));
                    site = TrialDirectories.prepare(
                            cluster, own.resolve("files"), hdfs == null ? null : hdfs.getFileSystem());
                }
                if (one.outputs() == Outputs.DATABASE && site.database() == null) {
                    site = site.with(parts.add(new Postgres()));
                }
                results[next] = new FaultRun(cluster, one, site, "case-" + next).run();
            } catch (Exception | AssertionError e) {
                results[next] = new Result(one, List.of(broke(e)), 0, 0);
                cluster = null; // the cluster may be broken, so the next case gets a new one
            }
            System.out.printf(
                    "%d of %d: %s %s%n",
                    done.incrementAndGet(),
                    cases.size(),
                    one,
                    results[next].right() ? "right in " + results[next].millis() + " ms" : results[next].violations());
        }
        parts.close();
    }

    private static String broke(Throwable e) {
        StackTraceElement[] trace = e.getStackTrace();
        return "it did not end: " + e + (trace.length == 0 ? "" : " at " + trace[0]);
    }

    @Override
    public void close() {
        if (hdfs != null) {
            hdfs.shutdown();
        }
    }
}
