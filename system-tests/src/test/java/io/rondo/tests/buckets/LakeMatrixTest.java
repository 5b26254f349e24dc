package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.base.error.RondoException;
import io.rondo.commit.run.Sinks;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.jdbc.Jdbc;
import io.rondo.testing.postgres.Postgres;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.buckets.BucketJobs.Action;
import io.rondo.tests.buckets.LakeTables.Row;
import io.rondo.tests.faults.FaultsPage;
import io.rondo.tests.jdbc.WatchedSockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The crash matrix of a job that writes a directory in a bucket, two Iceberg tables there and a table of PostgreSQL,
 * which holds the catalog too. As in {@link BucketCommitTest}, only requests that change something count.
 */
class LakeMatrixTest {
    private static final long AN_HOUR = 3_600_000;
    private static final List<Long> NONE = List.of(0L, 0L, 0L, 0L);
    private static final List<Long> ALL = List.of(2L, 2L, 2L, 2L);
    private static final Pattern CHANGE =
            Pattern.compile("(INSERT|UPDATE|DELETE|CREATE|DROP|ALTER|COPY|PREPARE) |COMMIT\\b|ROLLBACK");
    /** The late calls of a table's transaction, which holds locks, are in {@code DatabaseMatrixTest}. */
    private static final Pattern CHANGE_OF_CATALOG = Pattern.compile("(INSERT INTO|UPDATE) iceberg_");

    private static ObjectServer objects;
    private static Postgres database;
    private static Endpoint.Restore settings;
    private static String bucket;
    private static int trials;

    @BeforeAll
    static void startServers() throws Exception {
        objects = new ObjectServer(ObjectServer.Kind.valueOf(System.getProperty("rondo.object-server", "MINIO")));
        settings = objects.useInThisJvm();
        bucket = objects.newBucket();
        database = new Postgres();
        assertTrue(new Trial()
                .dies(Integer.MAX_VALUE)
                .isOver()); // leaves what later jobs share, so all have equal requests
    }

    @AfterAll
    static void stopServers() throws IOException {
        if (objects != null) {
            settings.close();
            objects.close();
        }
        if (database != null) {
            database.close();
        }
    }

    /** Takes the directory, the database, the warehouse and the name of the tables. */
    static final class Job implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Row> rows = plan.read(Range.of(1, 1)).mapWithKey((id, nothing) -> new Row(id));
            rows.write(Text.table(args.get(0)));
            new LakeTables(args.get(1), args.get(2), args.get(3)).write(rows);
            rows.write(Jdbc.database(args.get(1)).table(args.get(3), Row.class));
        }
    }

    /** No handler of exceptions catches it. */
    private static final class Death extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** One run, with outputs of its own. */
    private static final class Trial {
        private final String name = "t" + ++trials;
        private final String output = "s3://" + bucket + "/" + name + "/out";
        private final LakeTables lake = new LakeTables(database.url(), "s3://" + bucket + "/lake", name);
        private final List<String> arguments = List.of(
                output,
                database.url() + "&prepareThreshold=0&socketFactory=" + WatchedSockets.class.getName(),
                lake.warehouse(),
                name);
        private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
        private final AtomicInteger left = new AtomicInteger();
        private boolean committed;

        Trial() {
            Postgres.sql(database.url(), "CREATE TABLE " + name + " (id bigint)");
        }

        /** Whether the run made fewer requests than it was allowed. */
        boolean isOver() {
            return left.get() >= 0;
        }

        /** After this many requests, the run's connections break and it can change nothing more. */
        Trial dies(int requests) throws Exception {
            left.set(requests);
            run(CHANGE, () -> {
                if (left.decrementAndGet() < 0) {
                    for (Socket socket : sockets) {
                        socket.close();
                    }
                    throw new Death();
                }
            });
            committed = isOver() || isDecided();
            List<Long> seen = rows(false);
            assertTrue(seen.stream().allMatch(rows -> rows == 0 || (committed && rows == 2)), name + ": " + seen);
            recover();
            assertOnce("dead after " + requests + " requests");
            return this;
        }

        /** After this many requests, the run is taken for dead and recovered. Then it sends the next one, and goes on. */
        Trial stalls(int requests) throws Exception {
            left.set(requests);
            AtomicBoolean decided = new AtomicBoolean();
            run(CHANGE_OF_CATALOG, () -> {
                if (left.getAndDecrement() == 0) {
                    decided.set(isDecided());
                    recover();
                }
            });
            committed |= decided.get();
            recover();
            assertOnce("stalled after " + requests + " requests");
            return this;
        }

        private void run(Pattern statements, Action beforeChange) throws IOException {
            WatchedSockets.beforeRequest = (request, socket) -> {
                sockets.add(socket);
                try {
                    if (statements.matcher(request).find()) {
                        beforeChange.run();
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
            try {
                BucketJobs.run(BucketJobs.beforeEachChange(beforeChange), Job.class, arguments, name, () -> {});
                committed = true;
            } catch (Death | IOException | RondoException | ConnectorFailure e) {
                if (isOver()) {
                    throw e;
                }
            } finally {
                WatchedSockets.beforeRequest = (request, socket) -> {};
            }
        }

        private List<String> keys() throws IOException {
            return BucketJobs.S3.listTree("s3://" + bucket + "/" + name).stream()
                    .map(Storage.Entry::uri)
                    .toList();
        }

        private boolean isDecided() throws IOException {
            return keys().stream().anyMatch(key -> key.endsWith("/decision") || key.endsWith("/_SUCCESS"));
        }

        private void recover() throws IOException {
            BucketJobs.recover(output, AN_HOUR, (run, own) -> Sinks.load(List.of(), Job.class.getName(), arguments))
                    .forEach(run -> assertEquals(List.of(), run.leftovers(), name));
        }

        /** The files of the directory, and the rows of each table. */
        private List<Long> rows(boolean tidy) throws Exception {
            List<Long> rows = new ArrayList<>();
            rows.add(
                    keys().contains(output + "/_SUCCESS")
                            ? BucketJobs.read(output).size()
                            : 0L);
            rows.addAll(lake.rows(tidy));
            rows.add(Long.valueOf(
                    Postgres.sql(database.url(), "SELECT count(*) FROM " + name).get(0)));
            return rows;
        }

        private void assertOnce(String when) throws Exception {
            assertEquals(committed ? ALL : NONE, rows(true), when);
            assertEquals(committed ? 3 : 0, keys().size(), when + ": " + keys());
            assertEquals(List.of(), objects.pendingUploads(bucket), when);
            assertEquals(List.of(), Postgres.leftovers(database.url()), when);
        }
    }

    /** Returns the number of trials and of those that committed. */
    private static List<Integer> atEach(int stride, boolean stalling) throws Exception {
        int count = 0;
        int committed = 0;
        for (int requests = stride / 2; ; requests += stride) {
            Trial trial = stalling ? new Trial().stalls(requests) : new Trial().dies(requests);
            if (trial.isOver()) {
                assertTrue(committed < count && (committed > 0 || stride > 1), committed + " of " + count);
                return List.of(count, committed);
            }
            count++;
            committed += trial.committed ? 1 : 0;
        }
    }

    @Test
    @Tag("full")
    void afterADeathOrAStallAtSomeRequestsAllOutputsAreThereOnceOrNone() throws Exception {
        atEach(31, false);
        atEach(23, true);
    }

    @Test
    @Tag("faults")
    void afterADeathOrAStallAtEachRequestAllOutputsAreThereOnceOrNone() throws Exception {
        List<Integer> deaths = atEach(1, false);
        List<Integer> stalls = atEach(1, true);
        int cases = deaths.get(0) + stalls.get(0);
        FaultsPage.publish("lake-matrix", cases + " cases", cases + " passed", """
                # Crash points of a commit with a bucket, Iceberg and a database

                One job writes a directory in a bucket, two Iceberg tables there and a PostgreSQL table. Before each request
                that changes something it is cut off and recovered. Or it stalls before a request to the bucket or the
                catalog, is recovered, and then goes on. All four outputs must be there once or not at all, with no pending
                upload, unnamed data file or manifest, table property, staging table or prepared transaction left behind.

                Cut off at %d requests, %d of them after the decision. Stalled at %d requests, and committed in %d.""".formatted(
                        deaths.get(0), deaths.get(1), stalls.get(0), stalls.get(1)));
    }
}
