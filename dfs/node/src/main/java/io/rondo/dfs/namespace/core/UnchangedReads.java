package io.rondo.dfs.namespace.core;

import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.Iterator;
import java.util.function.Predicate;

/**
 * Tells the reads that get the same reply from the namespace now as when this was made.
 *
 * <p>Inodes are immutable, so the same object means the same subtree. A read of a path sees the subtree at its end, and
 * the identity and permissions of the directories above. A job's read also sees that its transaction runs. Snapshots are
 * kept outside the tree, so reads in them count as changed, like all requests that are not listed here.
 */
final class UnchangedReads implements Predicate<NamespaceCommand> {
    private final NamespaceState state;
    private final DirectoryInode root;
    private final SortedTree<String, Transaction> transactions;
    /** Until the cluster is named, reads may be refused. */
    private final String cluster;

    UnchangedReads(NamespaceState state) {
        this.state = state;
        this.root = state.tree.root();
        this.transactions = state.transactions.current();
        this.cluster = state.nodes.cluster();
    }

    @Override
    public boolean test(NamespaceCommand command) {
        return command instanceof NamespaceCommand.ClientRequest client
                && cluster.equals(state.nodes.cluster())
                && unchanged(client.request());
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean unchanged(NamespaceRequest request) {
        if (request instanceof NamespaceRequest.AsJob job) {
            return transactions.get(job.transaction()) == state.transactions.get(job.transaction())
                    && unchanged(job.submitter());
        } else if (request instanceof NamespaceRequest.AsUser as) {
            return unchanged(as.request());
        } else if (request instanceof NamespaceRequest.Stat stat) {
            return unchanged(stat.path());
        } else if (request instanceof NamespaceRequest.Open open) {
            return unchanged(open.path());
        } else if (request instanceof NamespaceRequest.ListDirectory list) {
            return unchanged(list.path());
        }
        return request instanceof NamespaceRequest.Summarize summarize && unchanged(summarize.path());
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean unchanged(String path) {
        if (path.contains(NamespaceTree.SNAPSHOTS)) {
            return false;
        }
        Inode before = root;
        Inode now = state.tree.root();
        Iterator<String> names = StorePath.of(path).names().iterator();
        while (before != now) {
            if (!(names.hasNext()
                    && before instanceof DirectoryInode was
                    && now instanceof DirectoryInode is
                    && was.number() == is.number()
                    && was.attributes().equals(is.attributes()))) {
                return false;
            }
            String name = names.next();
            before = was.child(name);
            now = is.child(name);
        }
        return true;
    }
}
