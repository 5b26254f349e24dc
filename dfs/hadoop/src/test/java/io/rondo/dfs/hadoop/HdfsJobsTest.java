package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.StringTokenizer;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.AclEntry;
import org.apache.hadoop.fs.permission.AclStatus;
import org.apache.hadoop.fs.permission.FsPermission;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs jobs that read from a real HDFS and commit to it. */
@Tag("full")
class HdfsJobsTest {
    private static MiniCluster cluster;
    private static FileSystem system;
    private static String root;

    @BeforeAll
    static void start() throws IOException {
        system = SharedHdfs.client();
        root = SharedHdfs.cluster().getURI().toString();
        cluster = MiniCluster.start(MiniClusterSettings.small());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Counts words. */
    static final class Count implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .map(Words.class)
                    .fold(Long::sum)
                    .reducers(2)
                    .write(Text.table(args.get(1)));
        }
    }

    /** Emits the words of a line; fails at the word "fail". */
    static final class Words implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            for (StringTokenizer words = new StringTokenizer(line); words.hasMoreTokens(); ) {
                String word = words.nextToken();
                if (word.equals("fail")) {
                    throw new IllegalStateException("the input asks for a failure");
                }
                out.emit(word, 1L);
            }
        }
    }

    private static String write(String path, String text) throws IOException {
        try (FSDataOutputStream out = system.create(new Path(path))) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return root + path;
    }

    private static String read(String path) throws IOException {
        try (FSDataInputStream in = system.open(new Path(path))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<String> names(String path) throws IOException {
        return Arrays.stream(system.listStatus(new Path(path)))
                .map(FileStatus::getPath)
                .map(Path::getName)
                .sorted()
                .toList();
    }

    private static JobStatus run(boolean overwrite, String input, String output) {
        TestJob job = TestJob.of(Count.class, input, output).reducers(2);
        return cluster.outcome(overwrite ? job.overwriting() : job);
    }

    @Test
    @Tag("smoke")
    void aJobReadsFromHdfsAndCommitsToIt() throws IOException {
        StringBuilder text = new StringBuilder(); // several blocks, so that lines cross splits
        for (int i = 0; i < 500_000; i++) {
            text.append("w").append(i % 3).append(i % 7 == 0 ? '\n' : ' ');
        }
        String input = write("/in ä/text", text.toString());
        JobStatus end = run(false, input, root + "/results/out ä");
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        assertEquals(List.of("_SUCCESS", "part-r-00000", "part-r-00001"), names("/results/out ä"));
        assertEquals(
                "w0\t166667\nw1\t166667\nw2\t166666\n",
                (read("/results/out ä/part-r-00000") + read("/results/out ä/part-r-00001"))
                        .lines()
                        .sorted()
                        .reduce("", (all, line) -> all + line + "\n"));
        assertEquals("", read("/results/out ä/_SUCCESS"));
        assertEquals(List.of("out ä"), names("/results"), "nothing hidden is left");
    }

    @Test
    void aDirectoryThatNoJobWroteIsRefusedEvenWithOverwrite() throws IOException {
        String input = write("/small", "a b\n");
        write("/there/precious", "mine");
        assertEquals(
                "output-exists",
                assertThrows(RondoException.class, () -> run(false, input, root + "/there"))
                        .code());
        JobStatus end = run(true, input, root + "/there");
        assertEquals(JobState.FAILED, end.state());
        assertEquals("output-exists", end.failure().code(), end.failure()::toString);
        assertEquals("mine", read("/there/precious"));
        assertFalse(system.exists(new Path("/.there.rondo-reserved")));
    }

    static final class Adding implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .write(Text.values(args.get(1)).mode(SaveMode.valueOf(args.get(2))), "day", line -> line);
        }
    }

    @Test
    void partitionsAreAddedToAndReplaced() throws IOException {
        String out = root + "/days";
        cluster.run(Adding.class, 1, write("/first", "1\n2\n"), out, "APPEND");
        cluster.run(Adding.class, 1, root + "/first", out, "APPEND"); // a retry
        cluster.run(Adding.class, 1, write("/again", "2\n1\n"), out, "APPEND");
        cluster.run(Adding.class, 1, write("/second", "2\n3\n"), out, "OVERWRITE_PARTITIONS");
        assertEquals(List.of("_SUCCESS", "day=1", "day=2", "day=3"), names("/days"));
        assertEquals(2, names("/days/day=1").size());
        assertEquals(1, names("/days/day=2").size());
    }

    @Test
    void aFailedJobLeavesNothing() throws IOException {
        String input = write("/bad", "a b\nc fail\n");
        JobStatus end = run(false, input, root + "/failed/out");
        assertEquals(JobState.FAILED, end.state());
        assertTrue(end.failure().where().contains("record at byte offset 4"), end.failure()::toString);
        assertEquals(List.of(), names("/failed"));
    }

    @Test
    void aMissingInputIsNamed() {
        RondoException refused =
                assertThrows(RondoException.class, () -> run(false, root + "/nowhere", root + "/nothing"));
        assertTrue(refused.getMessage().contains("/nowhere"), refused.getMessage());
    }

    @Test
    void overwritingReplacesTheFilesAndKeepsTheProtection() throws IOException {
        Path out = new Path("/kept/out");
        write(out + "/part-00007", "old");
        system.setOwner(out, "ann", "finance");
        system.setPermission(out, new FsPermission("1710"));
        system.modifyAclEntries(out, AclEntry.parseAclSpec("user:bob:r-x,default:user:bob:r-x", true));
        system.modifyAclEntries(out.getParent(), AclEntry.parseAclSpec("default:user:eve:r-x", true));
        system.setQuota(out, 4, 100_000);
        AclStatus before = system.getAclStatus(out);
        AclStatus ofOldFile = system.getAclStatus(new Path(out, "part-00007"));
        JobStatus end = run(true, write("/words", "a b\n"), root + out);
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        assertEquals(List.of("_SUCCESS", "part-r-00000", "part-r-00001"), names("/kept/out"));
        assertEquals(List.of("out"), names("/kept"));
        assertEquals(before, system.getAclStatus(out));
        assertEquals(before.getPermission(), system.getAclStatus(out).getPermission());
        assertEquals(4, system.getQuotaUsage(out).getQuota());
        assertEquals(100_000, system.getQuotaUsage(out).getSpaceQuota());
        assertEquals(ofOldFile, system.getAclStatus(new Path(out, "part-r-00000")));

        // Without an old file to be like, a new one inherits from the directory.
        system.delete(new Path(out, "part-r-00000"), false);
        system.delete(new Path(out, "part-r-00001"), false);
        assertEquals(JobState.SUCCEEDED, run(true, root + "/words", root + out).state());
        AclStatus ofFile = system.getAclStatus(new Path(out, "part-r-00000"));
        assertEquals("finance [user:bob:r-x, group::--x]", ofFile.getGroup() + " " + ofFile.getEntries());
    }

    @Test
    void theFlushedPartOfAnOpenFileIsRead() throws IOException {
        try (FSDataOutputStream open = system.create(new Path("/logs/open"))) {
            for (int line = 0; line < 100; line++) {
                open.writeBytes("line\n");
                open.hflush();
            }
            run(false, root + "/logs", root + "/lines");
        }
        assertEquals("line\t100\n", read("/lines/part-r-00000") + read("/lines/part-r-00001"));
    }

    static final class Incremental implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0) + "/in").incremental("rondo:/position"))
                    .write(Text.values(args.get(0) + args.get(1)));
        }
    }

    private static String readNew(String output) throws IOException {
        cluster.run(Incremental.class, 1, root + "/daily", output);
        StringBuilder text = new StringBuilder();
        for (FileStatus part : system.globStatus(new Path("/daily" + output + "/part-*"))) {
            text.append(read(part.getPath().toString()));
        }
        return text.toString();
    }

    @Test
    void anIncrementalInputWaitsUntilAFileIsClosed() throws IOException {
        write("/daily/in/closed", "whole\n");
        try (FSDataOutputStream open = system.create(new Path("/daily/in/open"))) {
            open.writeBytes("one half");
            open.hflush();
            assertEquals("whole\n", readNew("/first"));
            open.writeBytes(" and the other\n");
        }
        assertEquals("one half and the other\n", readNew("/second"));
    }
}
