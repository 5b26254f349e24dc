package io.rondo.minicluster.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.connectors.IncrementalTest.Copy;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job replaces only what it has accounted for, and never by nothing. */
@MiniClusterTest(shared = true)
@Tag("slow")
class ReplacedRowsTest {
    @TempDir
    Path directory;

    private Rondo rondo;
    private String place;

    record Sale(long id, String day, long amount) {}

    /** Divides sales between two outputs. Further arguments name the days that it replaces. */
    static final class Divide implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Sale> sales = plan.read(Csv.rows(args.get(0), Sale.class));
            Output<Object, Record> bad = Parquet.rows(args.get(1) + "/bad");
            for (int i = 2; i < args.size(); i++) {
                bad = bad.replacingPartition(args.get(i));
            }
            sales.filter(sale -> sale.amount() >= 0).write(Parquet.rows(args.get(1) + "/good"), "day", Sale::day);
            sales.filter(sale -> sale.amount() < 0).write(bad, "day", Sale::day);
        }
    }

    static final class Ids implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Parquet.rows(args.get(0), Sale.class))
                    .map(Sale::id)
                    .write(Text.values(args.get(1)).asFile());
        }
    }

    @BeforeEach
    void connect(MiniCluster cluster) {
        rondo = Rondo.on(cluster.engine());
        place = "file:" + directory;
    }

    @AfterEach
    void disconnect() {
        rondo.close();
    }

    private void divide(Jobs jobs, String rows, String... days) throws Exception {
        Path in = Files.createDirectories(directory.resolve("in"));
        Files.writeString(in.resolve("sales.csv"), "id,day,amount\n" + rows);
        String[] args = new String[2 + days.length];
        args[0] = "file:" + in;
        args[1] = place;
        System.arraycopy(days, 0, args, 2, days.length);
        jobs.run(Divide.class, args);
    }

    private List<String> ids(String output) throws Exception {
        Path list = directory.resolve(UUID.randomUUID().toString());
        rondo.run(Ids.class, place + "/" + output, "file:" + list);
        return Files.readAllLines(list).stream().sorted().toList();
    }

    private static void assertRefused(String code, Executable job) {
        JobFailed refusal = assertThrows(JobFailed.class, job);
        assertEquals(code, refusal.code(), refusal.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"file:", "rondo:"})
    void aSiblingKeepsNoRowOfAReplacedDay(String scheme) throws Exception {
        place = scheme + directory;
        Jobs days = rondo.mode(SaveMode.OVERWRITE_PARTITIONS);
        divide(days, "1,mon,-5\n2,a b:c,7\n3,a b:c,-1\n");
        divide(days, "2,a b:c,7\n3,a b:c,-2\n4,wed,1\n");
        String corrected = "2,a b:c,7\n3,a b:c,1\n";
        assertRefused("stale-partition", () -> divide(days, corrected));
        assertRefused("partition-not-named", () -> divide(days, "1,mon,-5\n", "a b:c"));
        assertRefused("replaced-by-nothing", () -> divide(days, "", "a b:c"));
        assertEquals(List.of("2", "4"), ids("good"));

        divide(days, corrected, "a b:c");
        assertEquals(List.of("2", "3", "4"), ids("good"));
        assertEquals(List.of("1"), ids("bad"));
        divide(days, corrected); // the emptied day is not stale
        divide(days.accept("stale-partition"), "1,mon,5\n");
        assertEquals(List.of("1"), ids("bad"));
    }

    @Test
    void onlyAnInputWithRowsMayEmptyAnOutput() throws Exception {
        Jobs all = rondo.mode(SaveMode.OVERWRITE);
        divide(all, "");
        divide(all, "");
        divide(all, "1,mon,5\n2,mon,-5\n");
        assertRefused("replaced-by-nothing", () -> divide(all, ""));
        divide(rondo.mode(SaveMode.OVERWRITE_PARTITIONS), "");
        assertEquals(List.of("2"), ids("bad"));
        divide(all, "1,mon,5\n");
        assertEquals(List.of(), ids("bad"));
        divide(all.accept("replaced-by-nothing"), "");
        assertEquals(List.of(), ids("good"));
    }

    @Test
    void aJobWithARunIdIsNotIncremental() throws Exception {
        Jobs days = rondo.mode(SaveMode.OVERWRITE_PARTITIONS);
        divide(days.setting("rondo.run-id", "first"), "1,mon,5\n");
        divide(days.setting("rondo.run-id", "second"), "2,mon,5\n");
        assertEquals(List.of("2"), ids("good"));
    }

    @Test
    void anOutputIsNotReadAsPartOfTheInputAroundIt() throws Exception {
        Path logs = Files.createDirectory(directory.resolve("logs"));
        Files.writeString(logs.resolve("a.log"), "line\n");
        String in = "file:" + logs;
        rondo.run(Copy.class, in, in + "/summary");
        assertRefused("input-holds-output", () -> rondo.run(Copy.class, in, place + "/refused"));
        rondo.run(Copy.class, in + "/*.log", place + "/named");
        rondo.run(Copy.class, in + "/summary", place + "/inner");
        rondo.accept("input-holds-output").run(Copy.class, in, place + "/accepted");

        String out = place + "/named";
        rondo.run(Copy.class, out, out + "/summary");
        assertRefused("input-holds-output", () -> rondo.run(Copy.class, out, place + "/refused"));
    }
}
