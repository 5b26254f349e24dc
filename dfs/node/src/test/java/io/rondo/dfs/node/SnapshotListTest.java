package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.coordination.memory.MemoryService;
import io.rondo.dfs.client.DirectoryAdmin;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotListTest {
    @Test
    @Tag("full")
    void manySnapshotsWithLongNamesAreListedInSeveralReplies(@TempDir Path directory) {
        try (SingleNode node = new SingleNode(directory, new MemoryService())) {
            node.files.mkdirs("/d", 0755);
            DirectoryAdmin directories = node.files.directoryAdmin();
            List<String> names = new ArrayList<>();
            for (int i = 0; i < 450; i++) {
                names.add("n".repeat(997) + (999 - i));
                directories.takeSnapshot("/d", names.get(i));
            }
            NamespaceReply.Snapshots first = (NamespaceReply.Snapshots) node.ask(new NamespaceRequest.ListSnapshots());
            assertTrue(first.snapshots().size() < 250 && first.last() > 0, first::toString);
            assertEquals(
                    names,
                    directories.snapshots().stream()
                            .map(DirectoryAdmin.TakenSnapshot::name)
                            .toList());
        }
    }
}
