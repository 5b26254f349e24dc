package io.rondo.dfs.client;

import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** Implements {@link DirectoryAdmin} with calls to the namespace leader. */
final class RemoteDirectoryAdmin implements DirectoryAdmin {
    private final NamespaceClient namespace;
    private final ManifestReader manifests;

    RemoteDirectoryAdmin(NamespaceClient namespace, ManifestReader manifests) {
        this.namespace = namespace;
        this.manifests = manifests;
    }

    private static String newRequestId() {
        return UUID.randomUUID().toString();
    }

    @Override
    public Summary summary(String path) {
        NamespaceReply reply = namespace.call(new NamespaceRequest.Summarize(path));
        if (reply instanceof NamespaceReply.Sealed sealed) {
            SealedTree tree = manifests.read(sealed.manifest());
            Collection<SealedFile> files = tree.filesAt(sealed.inside());
            if (files.isEmpty()) {
                throw StorePath.missing(path);
            }
            long bytes = files.stream().mapToLong(SealedFile::length).sum();
            return new Summary(
                    files.size(),
                    tree.directoriesAt(sealed.inside()),
                    bytes,
                    bytes * sealed.directory().replication(),
                    -1,
                    -1);
        }
        NamespaceReply.Summary summary = (NamespaceReply.Summary) reply;
        return new Summary(
                summary.files(),
                summary.directories(),
                summary.bytes(),
                summary.space(),
                summary.nameQuota(),
                summary.spaceQuota());
    }

    @Override
    public void setQuota(String path, long names, long space) {
        namespace.call(new NamespaceRequest.SetQuota(path, names, space, newRequestId()));
    }

    @Override
    public void takeSnapshot(String directory, String name) {
        namespace.call(new NamespaceRequest.TakeSnapshot(newRequestId(), directory, name));
    }

    @Override
    public List<TakenSnapshot> snapshots() {
        List<TakenSnapshot> all = new ArrayList<>();
        int last = 0;
        do {
            NamespaceReply.Snapshots reply =
                    (NamespaceReply.Snapshots) namespace.call(new NamespaceRequest.ListSnapshots(last));
            reply.snapshots()
                    .forEach(snapshot ->
                            all.add(new TakenSnapshot(snapshot.directory(), snapshot.name(), snapshot.time())));
            last = reply.last();
        } while (last != 0);
        return all;
    }

    @Override
    public void renameSnapshot(String directory, String name, String to) {
        namespace.call(new NamespaceRequest.RenameSnapshot(newRequestId(), directory, name, to));
    }

    @Override
    public void dropSnapshot(String directory, String name) {
        namespace.call(new NamespaceRequest.DropSnapshot(newRequestId(), directory, name));
    }
}
