package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.leader.Guard;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.dfs.namespace.core.NamespaceRecord;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal of an earlier version with a record that no leader can apply. */
@Tag("slow")
class PoisonedJournalTest {
    /** This many names do not fit into a journal's head, so the snapshot goes to the store, which has no leader yet. */
    private static final int DIRECTORIES = 900;

    @TempDir
    Path directory;

    private final MemoryService service = new MemoryService();

    private void appendBadRecord() throws InterruptedException {
        BlockingQueue<Term> granted = new LinkedBlockingQueue<>();
        try (Coordination session = service.connect()) {
            session.campaign(Role.NAMESPACE, "old", new MemorySnapshots(), new Coordination.TermListener() {
                @Override
                public void granted(Term term) {
                    granted.add(term);
                }

                @Override
                public void ended(Term term) {}
            });
            Term term = granted.take();
            term.journal().recover();
            byte[] record =
                    Wire.of(NamespaceRecord.class).encode(new NamespaceRecord.Removed("r", "/never-there", 1, 0));
            ByteBuffer entry = ByteBuffer.allocate(Integer.BYTES + record.length);
            entry.putInt(record.length).put(record);
            term.journal().append(entry.array(), new Guard(List.of())).join();
        }
    }

    @Test
    void theRecordIsSkippedAndListed() throws Exception {
        try (SingleNode before = new SingleNode(directory, service)) {
            for (int i = 0; i < DIRECTORIES; i++) {
                before.files.mkdirs("/folder-with-a-name-of-some-length-" + i, 0755);
            }
        }
        appendBadRecord();
        for (int start = 0; start < 2; start++) {
            try (SingleNode after = new SingleNode(directory, service)) {
                assertEquals(DIRECTORIES, after.files.list("/").size());
                NamespaceReply.Skipped skipped = (NamespaceReply.Skipped) after.ask(new NamespaceRequest.ListSkipped());
                assertEquals(1, skipped.records().size());
                after.files.mkdirs("/new", 0755);
                after.files.delete("/new", false);
            }
        }
    }
}
