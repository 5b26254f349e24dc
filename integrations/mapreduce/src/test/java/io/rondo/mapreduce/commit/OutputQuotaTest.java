package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ThreadCluster;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Hadoop job that writes to an existing directory of the store. */
class OutputQuotaTest {
    @Test
    @Tag("full")
    void theQuotaIsCheckedBeforeTheTasksAndBeforeTheDecision(@TempDir java.nio.file.Path staging) throws Exception {
        try (ThreadCluster cluster = ThreadCluster.start(MiniClusterSettings.small());
                FileSystem store =
                        new Path("rondo://" + cluster.addresses() + "/").getFileSystem(new Configuration())) {
            Path out = store.makeQualified(new Path("/limited/out"));
            FsPermission closed = new FsPermission("700");
            store.mkdirs(out, closed);
            StruckJob job = new StruckJob(staging, out, conf -> {});
            store.setQuota(out, 1, -1);
            assertThrows(ConnectorRefusal.class, job.step()::reserve);
            store.setQuota(out, 4, -1);
            job.step().reserve();
            assertEquals(closed, store.globStatus(new Path(out.getParent(), "*-work"))[0].getPermission());
            List<String> written = List.of(job.attempt(0, 0));
            assertThrows(ConnectorRefusal.class, () -> job.step().prepare(written));
            store.setQuota(out, 5, -1);
            job.step().publish(job.step().prepare(written));
            assertEquals(5, store.getQuotaUsage(out).getFileAndDirectoryCount());
            assertEquals(5, store.getQuotaUsage(out).getQuota());
        }
    }
}
