package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.Finished;
import io.rondo.dfs.namespace.core.NamespaceRecord.Prepared;
import io.rondo.dfs.namespace.core.NamespaceRecord.Published;
import io.rondo.dfs.namespace.core.NamespaceRecord.Reserved;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import java.util.List;

/** The store's part in a job's commit: reserve, prepare, publish, finish. Each step can be repeated. */
final class TransactionRules {
    private final NamespaceState state;

    TransactionRules(NamespaceState state) {
        this.state = state;
    }

    /** Whether the request is one of these steps. */
    static boolean isCommitStep(NamespaceRequest request) {
        return request instanceof NamespaceRequest.Reserve
                || request instanceof NamespaceRequest.Prepare
                || request instanceof NamespaceRequest.Publish
                || request instanceof NamespaceRequest.Finish;
    }

    private static CommandResult<NamespaceRecord, NamespaceEffect> done(NamespaceRecord record) {
        return CommandResult.of(List.of(record), List.of(), new NamespaceReply.Done(true));
    }

    private static CommandResult<NamespaceRecord, NamespaceEffect> alreadyDone() {
        return CommandResult.reply(new NamespaceReply.Done(true));
    }

    CommandResult<NamespaceRecord, NamespaceEffect> reserve(NamespaceRequest.Reserve reserve) {
        if (state.transactions.has(reserve.transaction())) {
            return alreadyDone();
        }
        if (state.endedTransactions.has(reserve.transaction())) { // the request was delayed
            throw over(reserve.transaction());
        }
        List<Target> outputs = reserve.outputs().stream()
                .map(output -> new Target(outputs().place(output).toString(), output.overwrite()))
                .toList();
        outputs().require(outputs, reserve.owner());
        outputs().requireNotReserved(outputs);
        return done(new Reserved(reserve.transaction(), outputs, reserve.owner()));
    }

    private OutputRules outputs() {
        return new OutputRules(state.tree, state.transactions.values());
    }

    /** A task has its submitter's rights from the reservation of its job's outputs until they are cleaned. */
    void requireRunning(String id, String submitter) {
        Transaction transaction = state.transactions.get(id);
        if (transaction == null
                || transaction.finished()
                || !transaction.owner().equals(submitter)) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED, "Permission denied: " + submitter + " has no running job " + id + ".");
        }
    }

    List<Target> unpublishedOutputs(String id) {
        Transaction transaction = state.transactions.get(id);
        return transaction == null || transaction.published() || transaction.finished()
                ? List.of()
                : transaction.outputs();
    }

    private Transaction open(String id) {
        Transaction transaction = state.transactions.get(id);
        if (transaction == null || transaction.finished()) {
            throw over(id);
        }
        return transaction;
    }

    private static RondoException over(String id) {
        return RondoException.user("transaction-over", "The transaction " + id + " is over.");
    }

    CommandResult<NamespaceRecord, NamespaceEffect> prepare(NamespaceRequest.Prepare prepare) {
        Transaction transaction = open(prepare.transaction());
        if (transaction.published()) {
            return alreadyDone();
        }
        StorePath path = StorePath.of(prepare.path());
        if (!transaction.places().contains(path)) {
            throw RondoException.user("not-reserved", path + " is not an output of " + transaction.id() + ".");
        }
        outputs().require(transaction.outputs(), transaction.owner());
        requireQuota(prepare, path);
        return done(new Prepared(
                prepare.transaction(),
                path.toString(),
                prepare.manifest(),
                prepare.files(),
                prepare.bytes(),
                prepare.directories()));
    }

    /** Quotas are checked here and not at the publication, so that a prepared output can be published. */
    private void requireQuota(NamespaceRequest.Prepare prepare, StorePath path) {
        List<DirectoryInode> above = Quotas.existingAncestors(state.tree, path);
        long directories = path.names().size() + 1L - above.size() + prepare.directories();
        SubtreeTotals output = new SubtreeTotals(
                prepare.files(), directories, prepare.bytes(), prepare.bytes() * state.nodes.replication());
        Inode old = state.tree.inode(path).orElse(null);
        Quotas.require(state.tree, above, old == null ? output : output.minus(old.totals()));
    }

    CommandResult<NamespaceRecord, NamespaceEffect> publish(NamespaceRequest.Publish publish, long now) {
        Transaction known = state.transactions.get(publish.transaction());
        if (known != null && known.published()) {
            return alreadyDone();
        }
        Transaction transaction = open(publish.transaction());
        if (!transaction.ready()) {
            throw RondoException.user("not-prepared", "Not all outputs of " + transaction.id() + " are prepared.");
        }
        outputs().require(transaction.outputs(), transaction.owner()); // after the decision it is too late to refuse
        return CommandResult.guarded(
                List.of(new Published(publish.transaction(), now, state.tree.nextNumber(), RemovedTrees.BATCH_SIZE)),
                List.of(),
                new NamespaceReply.Done(true),
                publish.guard(),
                new NamespaceReply.Done(false));
    }

    /** Also notes a transaction that is not known: its reservation may be delayed. */
    CommandResult<NamespaceRecord, NamespaceEffect> finish(NamespaceRequest.Finish finish) {
        Transaction transaction = state.transactions.get(finish.transaction());
        boolean finished =
                transaction == null ? state.endedTransactions.has(finish.transaction()) : transaction.finished();
        if (finished) {
            return alreadyDone();
        }
        return done(new Finished(finish.transaction()));
    }
}
