package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnchangedReadsTest {
    private final NamespaceState state = new NamespaceState(new NamespaceSettings(1, 60_000));

    private DirectoryInode make(String path) {
        return state.tree.makeDirectories(StorePath.of(path), "ann", 1);
    }

    private static List<String> unchanged(UnchangedReads reads, String... paths) {
        return Stream.of(paths)
                .filter(path -> reads.test(new NamespaceCommand.ClientRequest(new NamespaceRequest.Stat(path))))
                .toList();
    }

    @Test
    void aChangeIsSeenAtItsPathAndAboveButNotBeside() {
        make("/a/old");
        UnchangedReads reads = new UnchangedReads(state);
        make("/a/new");
        assertEquals(
                List.of("/a/old", "/a/none"),
                unchanged(reads, "/", "/a", "/a/new", "/a/old", "/a/none", "/a/old/.snapshot"));
    }

    @Test
    void changedPermissionsAreSeenBelow() {
        make("/a/old");
        UnchangedReads reads = new UnchangedReads(state);
        state.tree.replace(make("/a").withAttributes(new InodeAttributes("bob", "staff", 0700, 0, 0), 1, 1));
        assertEquals(List.of("/b"), unchanged(reads, "/a/old", "/a/none", "/b"));
    }
}
