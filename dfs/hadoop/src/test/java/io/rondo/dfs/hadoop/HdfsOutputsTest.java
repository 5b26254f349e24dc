package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.OutputFile;
import io.rondo.base.error.RondoException;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.AccessDeniedException;
import java.security.PrivilegedExceptionAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.AclEntry;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.HdfsConstants;
import org.apache.hadoop.security.UserGroupInformation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of the commit on a real HDFS, taken by its superuser or by Ann, who owns the output and its parent. */
@Tag("full")
class HdfsOutputsTest {
    private final OutputStorage storage = new HadoopStorage(new Configuration());
    private DistributedFileSystem admin;
    private Path out;
    private Kept kept = Kept.NONE;
    private boolean singleFile;

    @BeforeEach
    void makeOldOutput() throws IOException {
        admin = (DistributedFileSystem) SharedHdfs.client();
        out = admin.makeQualified(new Path("/" + UUID.randomUUID(), "out"));
        admin.create(singleFile ? out : new Path(out, "part-00000")).close();
        admin.setOwner(out.getParent(), "ann", "staff");
        admin.setOwner(out, "ann", "finance");
        admin.setPermission(out, new FsPermission("750"));
    }

    private ForeignOutput output(OutputStorage on) {
        OutputTarget target = new OutputTarget("out", out.toString(), !kept.any(), kept, singleFile);
        return new ForeignOutput(on, target, new ForeignOutput.Owner("8d1f", "j1-1"));
    }

    private ForeignOutput prepared(String... names) throws IOException {
        ForeignOutput output = output(storage);
        output.reserve();
        CRC32C crc = new CRC32C();
        crc.update(0);
        List<PrivateFile> files = new ArrayList<>();
        for (String name : names) {
            String uri = output.attempts() + "/" + files.size();
            try (OutputFile file = storage.create(uri)) {
                file.write(new byte[1], 0, 1);
            }
            files.add(new PrivateFile(name, uri, 1, (int) crc.getValue()));
        }
        output.prepare(files, Map.of());
        return output;
    }

    private interface Step {
        void run() throws IOException;
    }

    private static void asAnn(Step step) throws Exception {
        as("ann", step);
    }

    private static void as(String user, Step step) throws Exception {
        UserGroupInformation.createUserForTesting(user, new String[] {"staff", "finance"})
                .doAs((PrivilegedExceptionAction<Void>) () -> {
                    step.run();
                    return null;
                });
    }

    private String protection() throws IOException {
        FileStatus status = admin.getFileStatus(out);
        return status.getOwner() + ":" + status.getGroup() + " " + status.getPermission();
    }

    private void assertRefused(String text, Executable step) throws IOException {
        String message = assertThrows(RondoException.class, step).getMessage();
        assertTrue(message.contains(text), message);
        output(storage).clean();
        assertTrue(admin.exists(new Path(out, "part-00000")));
        assertEquals(1, admin.listStatus(out.getParent()).length);
    }

    private OutputStorage dyingAfter(AtomicInteger renames) {
        return (OutputStorage) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutputStorage.class}, (proxy, method, arguments) -> {
                    if (renames.get() == 0) {
                        throw new IllegalStateException("dead");
                    } else if (method.getName().matches("move|replace")) {
                        renames.decrementAndGet();
                    }
                    try {
                        return method.invoke(storage, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "false, 2", "true, 1"})
    void anOverwriteThatDiesAfterARenameIsFinished(boolean file, int renames) throws Exception {
        singleFile = file;
        makeOldOutput();
        asAnn(() -> {
            ForeignOutput output = prepared("part-00000");
            Path hidden = new Path(output.ready()).getParent();
            assertEquals(
                    "rwx------", admin.getFileStatus(hidden).getPermission().toString());
            assertThrows(IllegalStateException.class, output(dyingAfter(new AtomicInteger(renames)))::publish);
            output.publish();
            output.clean();
        });
        assertEquals(
                1, admin.getFileStatus(file ? out : new Path(out, "part-00000")).getLen());
        assertEquals("ann:finance rwxr-x---", protection());
        assertEquals(1, admin.listStatus(out.getParent()).length);
    }

    @Test
    void theRightsOfAGroupThatCannotBeKeptGoToNoOther() throws Exception {
        admin.setOwner(out, null, "auditors");
        asAnn(() -> prepared("a").publish());
        assertEquals("ann:staff rwx------", protection());
    }

    @ParameterizedTest
    @ValueSource(strings = {"quota", "snapshots", "access=ALL", "sticky"})
    void whatCannotBeReplacedIsRefusedAtTheReservation(String obstacle) throws IOException {
        switch (obstacle) {
            case "quota" -> limit(out, 10);
            case "snapshots" -> admin.allowSnapshot(out);
            case "access=ALL" ->
                admin.create(new Path(out, "part-00001/of-another")).close();
            default -> {
                admin.setOwner(out, "bob", null);
                admin.setOwner(out.getParent(), "bob", null);
                admin.setPermission(out, new FsPermission("777"));
                admin.setPermission(out.getParent(), new FsPermission("1777"));
            }
        }
        assertRefused(obstacle, () -> asAnn(output(storage)::reserve));
    }

    @Test
    void nothingIsAddedToADirectoryThatItsSnapshotKeepsFromBeingRenamed() throws IOException {
        kept = Kept.ALL;
        admin.allowSnapshot(out);
        admin.createSnapshot(out);
        assertThrows(IOException.class, () -> storage.move(out.toString(), out + "-aside"));
        assertRefused("has snapshots", output(storage)::reserve);
    }

    private void limit(Path directory, int names) throws IOException {
        admin.setQuota(directory, names, HdfsConstants.QUOTA_DONT_SET);
    }

    @ParameterizedTest
    @CsvSource({"NONE, 4", "OTHER_PARTITIONS, 4", "ALL, 5"})
    void aQuotaIsCheckedBeforeTheDecision(Kept mode, int needed) throws IOException {
        kept = mode;
        limit(out, 1);
        assertRefused("quota", output(storage)::reserve);
        limit(out, needed - 1);
        assertRefused("quota", () -> prepared("a", "b"));
        limit(out, needed);
        prepared("a", "b").publish();
        assertEquals(needed, admin.getQuotaUsage(out).getFileAndDirectoryCount());
    }

    @Test
    void theQuotasOfAPartitionAndOfTheParentHold() throws IOException {
        kept = Kept.ALL;
        admin.mkdirs(new Path(out, "d=1"));
        limit(new Path(out, "d=1"), 2);
        assertRefused("d=1", () -> prepared("d=1/a", "d=1/b"));
        admin.setQuota(out.getParent(), HdfsConstants.QUOTA_DONT_SET, 1);
        String refusal = assertThrows(AccessDeniedException.class, output(storage)::reserve)
                .toString();
        assertTrue(refusal.contains("quota") && !refusal.contains("\n"), refusal);
    }

    @Test
    void aDenialIsOneLineWithTheUserThePathAndTheRight() throws Exception {
        kept = Kept.ALL;
        admin.setOwner(out.getParent(), "bob", null);
        assertDenied("WRITE", out.getParent(), output(storage)::reserve);
        Path file = new Path(out, "part-00000");
        admin.setPermission(file, new FsPermission("600"));
        asAnn(() -> assertEquals(1, storage.list(out.toString()).size()));
        assertDenied(
                "READ", file, () -> storage.blocks(storage.stat(file.toString()).orElseThrow()));
        admin.setOwner(out, "bob", "auditors");
        assertDenied("READ_EXECUTE", out, () -> storage.list(out.toString()));
        assertDenied("EXECUTE", out, () -> storage.stat(file.toString()));
    }

    private static void assertDenied(String right, Path path, Step step) {
        AccessDeniedException denial = assertThrows(AccessDeniedException.class, () -> asAnn(step));
        String expected = "Permission denied: user=ann, access=" + right + ", inode=\""
                + path.toUri().getPath() + "\"";
        assertTrue(denial.toString().startsWith(expected), denial::toString);
        assertEquals(1, denial.toString().lines().count());
        assertNull(denial.getCause());
    }

    @Test
    void anOwnerWhoCannotBeKeptKeepsHisRightsAndNobodyGainsAny() throws Exception {
        singleFile = true;
        makeOldOutput();
        admin.setOwner(out, "bob", null);
        admin.modifyAclEntries(out, AclEntry.parseAclSpec("user:eve:rwx,mask::r--", true));
        asAnn(() -> prepared("a").publish());
        assertEquals(
                "[user:bob:rwx, user:eve:r--, group::r--]",
                admin.getAclStatus(out).getEntries().toString());
        as("bob", () -> out.getFileSystem(new Configuration()).access(out, FsAction.ALL));
    }

    @Test
    void membersOfTheOutputsGroupMayTakeTheStepsOfOneJob() throws Exception {
        admin.setPermission(out.getParent(), new FsPermission("775"));
        admin.setPermission(out, new FsPermission("775"));
        asAnn(output(storage)::reserve);
        as("bob", () -> output(new HadoopStorage(new Configuration())).prepare(List.of(), Map.of()));
        asAnn(output(storage)::publish);
        assertEquals("bob:finance rwxrwxr-x", protection());
        assertEquals(
                "[user:ann:rwx, group::rwx]",
                admin.getAclStatus(out).getEntries().toString());
    }

    @ParameterizedTest
    @CsvSource({"out, 1, -1", "out, -1, 1", "absent/out, 1, -1", "absent/out, -1, 1"})
    void aFullQuotaFarAboveRefusesTheReservation(String name, long names, long space) throws IOException {
        Path top = out.getParent();
        admin.mkdirs(new Path(top, "a/b/out"));
        out = new Path(top, "a/b/" + name);
        admin.setQuota(top, names, space);
        String refusal = assertThrows(AccessDeniedException.class, output(storage)::reserve)
                .toString();
        assertTrue(refusal.contains("quota") && refusal.contains(top.getName()), refusal);
    }
}
