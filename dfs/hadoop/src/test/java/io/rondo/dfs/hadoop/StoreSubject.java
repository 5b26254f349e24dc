package io.rondo.dfs.hadoop;

import io.rondo.base.leader.Guard;
import io.rondo.dfs.client.OutputTransactions;
import io.rondo.dfs.model.SealedFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** The store in a comparison. It is given each operation as it is, and a job's output is sealed. */
final class StoreSubject extends Subject {
    StoreSubject(FileSystem admin) throws IOException {
        super(admin);
    }

    @Override
    long inode(FileStatus status) {
        return ((RondoFileStatus) status).inode();
    }

    @Override
    Path respelled(Path path) {
        return new Path("rondo://" + admin.getConf().get("rondo.cluster") + path);
    }

    @Override
    void publish(Path directory, Map<String, byte[]> files) throws IOException {
        OutputTransactions transactions = ((RondoFileSystem) admin).store().transactions();
        String job = "job" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
        HadoopExceptions.translate(directory, () -> {
            try {
                transactions.reserve(
                        job, "ada", List.of(new OutputTransactions.Reservation(directory.toString(), false)));
                List<SealedFile> written = new ArrayList<>();
                for (Map.Entry<String, byte[]> entry : files.entrySet()) {
                    try (OutputTransactions.UnpublishedFile file = transactions.write(job, entry.getKey())) {
                        file.write(entry.getValue(), 0, entry.getValue().length);
                        written.add(file.finish());
                    }
                }
                transactions.prepare(job, directory.toString(), written);
                return transactions.publish(job, "ada", new Guard(List.of()));
            } finally {
                transactions.finish(job);
            }
        });
    }
}
