package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.OutputKind;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.AttributesSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.Finished;
import io.rondo.dfs.namespace.core.NamespaceRecord.Prepared;
import io.rondo.dfs.namespace.core.NamespaceRecord.Published;
import io.rondo.dfs.namespace.core.NamespaceRecord.Reserved;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The store's part in a job's commit: reserve, prepare, publish, finish. Each step can be repeated. */
final class TransactionRules {
    private final NamespaceState state;
    private final String superuser;

    TransactionRules(NamespaceState state, String superuser) {
        this.superuser = superuser;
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
                .map(output -> new Target(
                        outputs().place(output).toString(), output.overwrite(), output.kept(), output.kind()))
                .toList();
        outputs().require(outputs, reserve.owner());
        outputs().requireNotReserved(outputs);
        outputs.forEach(this::requireAnyRoom);
        return done(new Reserved(reserve.transaction(), outputs, reserve.owner()));
    }

    /** Refuses a job before its tasks run if not even a file of one byte would fit beside what the job cannot replace. */
    private void requireAnyRoom(Target output) {
        StorePath path = StorePath.known(output.path());
        Optional<Inode> present = state.tree.inode(path);
        List<Inode> limiting = new ArrayList<>(Quotas.existingAncestors(state.tree, path));
        present.ifPresent(limiting::add);
        SubtreeTotals replaced = present.filter(old -> output.kept() != Kept.ALL)
                .map(Inode::totals)
                .orElse(SubtreeTotals.NOTHING);
        limiting.forEach(directory -> Quotas.require(state.tree, directory, replaced, new SubtreeTotals(1, 0, 1, 1)));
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
        Target output = transaction.outputs().get(transaction.places().indexOf(path));
        boolean adds = output.kept().any();
        boolean file = output.kind() == OutputKind.FILE;
        if (!adds || state.tree.inode(path).isEmpty()) {
            requireQuota(prepare, path, file);
        }
        return done(new Prepared(
                prepare.transaction(),
                path.toString(),
                prepare.manifest(),
                prepare.files(),
                prepare.bytes(),
                prepare.directories(),
                adds || file ? state.tree.nextNumber() : 0));
    }

    /** Quotas are checked here and not at the publication, so that a prepared output can be published. */
    private void requireQuota(NamespaceRequest.Prepare prepare, StorePath path, boolean file) {
        List<DirectoryInode> above = Quotas.existingAncestors(state.tree, path);
        long directories = path.names().size() + (file ? 0L : 1L) - above.size() + prepare.directories();
        SubtreeTotals output = new SubtreeTotals(
                prepare.files(), directories, prepare.bytes(), prepare.bytes() * state.nodes.replication());
        Inode old = state.tree.inode(path).orElse(null);
        Quotas.require(state.tree, above, old == null ? output : output.minus(old.totals()));
        if (old != null) {
            Quotas.require(state.tree, old, old.totals(), output);
        }
    }

    /** What a transaction would change in existing directories if it were published now. Empty unless it can be. */
    List<Addition> additions(String id) {
        Transaction transaction = state.transactions.get(id);
        return unpublishedOutputs(id).stream()
                .filter(output -> output.kept().any() && transaction.ready())
                .filter(output ->
                        state.tree.inode(StorePath.known(output.path())).isPresent())
                .map(output -> state.transactionChanges.addition(transaction, output, 0, () -> 0))
                .toList();
    }

    /** Which files an addition replaces is known only at its publication, which can still refuse: it is the decision. */
    private void requireQuota(Addition addition) {
        Map<Long, SubtreeTotals> growth = new TreeMap<>();
        for (Addition.Entries entries : addition.entries()) {
            SubtreeTotals more = entries.growth();
            growth.merge(entries.directory().number(), more, SubtreeTotals::plus);
            for (DirectoryInode above : state.tree.ancestors(entries.directory().number())) {
                growth.merge(above.number(), more, SubtreeTotals::plus);
            }
        }
        growth.forEach((directory, more) ->
                Quotas.require(state.tree, List.of((DirectoryInode) state.tree.byNumber(directory)), more));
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
        additions(transaction.id()).forEach(this::requireQuota);
        transaction.outputs().stream()
                .filter(output -> output.kind() == OutputKind.FILE)
                .forEach(output -> state.transactionChanges.requireSingleFile(transaction, output));
        Published published =
                new Published(transaction.id(), now, state.tree.nextNumber(), RemovedTrees.BATCH_SIZE, true);
        List<NamespaceRecord> records = new ArrayList<>(List.of(published));
        records.addAll(keptAttributes(transaction, published));
        return CommandResult.guarded(
                records, List.of(), new NamespaceReply.Done(true), publish.guard(), new NamespaceReply.Done(false));
    }

    /**
     * The records that give outputs the mode and group of what they replace. They share the publication's journal entry,
     * and leaders of all releases apply them, so that no failover opens a private output.
     */
    private List<AttributesSet> keptAttributes(Transaction transaction, Published published) {
        Map<StorePath, InodeAttributes> replaced = new LinkedHashMap<>();
        additions(transaction.id()).forEach(addition -> replaced.putAll(addition.keptAttributes()));
        for (Target output : transaction.outputs()) {
            StorePath path = StorePath.known(output.path());
            if (!output.kept().any()) {
                state.tree.inode(path).ifPresent(old -> replaced.put(path, old.attributes()));
            }
        }
        if (replaced.isEmpty()) {
            return List.of();
        }
        boolean mayGiveAway = transaction.owner().equals(superuser);
        return state.after(published, () -> {
            List<AttributesSet> records = new ArrayList<>();
            replaced.forEach((path, old) -> {
                long inode = state.tree.inode(path).orElseThrow().number();
                records.add(new AttributesSet(inode, old.mode(), mayGiveAway ? old.owner() : "", old.group(), -1, -1));
            });
            return records;
        });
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
