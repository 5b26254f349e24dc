package io.rondo.dfs.namespace;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.PagedSnapshot;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcHandler;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.AccessControl;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.StoredSnapshot;
import io.rondo.coordination.Term;
import io.rondo.coordination.leader.LeaderHost;
import io.rondo.coordination.leader.LeaderSpec;
import io.rondo.dfs.chunk.SnapshotWriterId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.namespace.core.JournalFeed;
import io.rondo.dfs.namespace.core.ManifestParts;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.namespace.core.NamespaceCore;
import io.rondo.dfs.namespace.core.NamespaceEffect;
import io.rondo.dfs.namespace.core.NamespaceRecord;
import io.rondo.dfs.namespace.core.NamespaceSearch;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.protocol.ChangingRequests;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A candidate for namespace leader. Call {@link #bind} first, then {@link #campaign} with the listener's address. */
public final class NamespaceServer implements AutoCloseable {
    private static final int MAX_JOURNAL_READS = 4;

    /** Reads of ZooKeeper are rare, and may block for long. */
    private final Executor journalReads = new DaemonThreads("namespace-journals").atMost(MAX_JOURNAL_READS);

    private final NamespaceExecutor work = new NamespaceExecutor();
    private final RingLog ringLog = new RingLog();
    private final NamespaceMetrics metrics = new NamespaceMetrics();
    private final Coordination coordination;
    private final NamespaceSettings settings;
    private final SnapshotReferences references;
    private final CopyShipper copies;
    private volatile LeaderHost<NamespaceCommand, NamespaceRecord, NamespaceEffect> host;
    private volatile SnapshotStore snapshots;

    public NamespaceServer(Coordination coordination, NamespaceSettings settings, RpcNetwork rpc) {
        this.copies = new CopyShipper(rpc, follow -> (JournalFeed.Update) submit(follow));
        this.coordination = coordination;
        this.settings = settings;
        this.references = new SnapshotReferences(coordination);
    }

    /** Registers the namespace leader's RPC methods. */
    public RpcServices bind(AccessControl control, ChunkTokenKeys keys) {
        NamespaceAccess access = new NamespaceAccess(control, keys);
        RpcHandler<NamespaceRequest, NamespaceReply> one = (sent, caller) -> {
            // Otherwise a request for a token could be given the outcome of another, unchecked.
            RequestStamp stamp = ChangingRequests.contains(sent) ? caller.stamp() : null;
            if (host != null) {
                host.requireTicket(stamp);
            }
            return access.serve(sent, caller, request -> call(request, stamp, caller.gone()));
        };
        return control.services()
                .on(NamespaceProtocol.CALL, one)
                .on(NamespaceProtocol.CALL_SEVERAL, new SeveralCalls(one));
    }

    /** @param gone whether the caller has stopped waiting */
    private CompletionStage<NamespaceReply> call(NamespaceRequest request, RequestStamp stamp, BooleanSupplier gone) {
        LeaderHost<NamespaceCommand, NamespaceRecord, NamespaceEffect> now = host;
        if (now == null) {
            return CompletableFuture.failedFuture(RondoException.retryable(ErrorCode.NOT_LEADER, ""));
        }
        long begun = System.nanoTime();
        CompletionStage<Object> answer = SnapshotReferences.concern(request)
                ? CompletableFuture.supplyAsync(references::read, journalReads)
                        .thenCompose(now::submit)
                        .thenCompose(referenced -> now.submit(new NamespaceCommand.ClientRequest(request), stamp, gone))
                : now.submit(new NamespaceCommand.ClientRequest(request), stamp, gone);
        if (leads()) {
            answer.whenComplete((reply, failure) -> metrics.answered(request, begun));
        }
        if (request instanceof NamespaceRequest.NodeReport report
                && report.health() != null
                && report.health().copyLagMillis() != null) {
            answer.thenRun(() -> copies.ship(report.node()));
        }
        // When a store fills, all writers fail at once, and none of them waits long or asks again.
        BooleanSupplier dropped = isDiscard(request) ? work::isFlooded : gone;
        return answer.thenCompose(reply -> finish(reply, now, dropped))
                .thenApply(NamespaceReply.class::cast)
                .exceptionally(NamespaceServer::explain);
    }

    private static boolean isDiscard(NamespaceRequest request) {
        if (request instanceof NamespaceRequest.AsJob job) {
            return isDiscard(job.submitter());
        }
        return request instanceof NamespaceRequest.AsUser as
                ? isDiscard(as.request())
                : request instanceof NamespaceRequest.DiscardChunks;
    }

    /** Adds to the error what to do if the journal cannot be read. */
    private static NamespaceReply explain(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof RondoException known && known.is(ErrorCode.VIEW_UNREADABLE)) {
            throw new RondoException(
                    ErrorKind.RETRYABLE,
                    ErrorCode.JOURNAL_UNREADABLE,
                    "The namespace cannot be read from its journal: " + known.getMessage()
                            + " If storage nodes are down, start them. Otherwise ZooKeeper's data is probably an older copy. "
                            + NamespaceCore.HOW_TO_RESTORE,
                    known);
        }
        throw cause instanceof RondoException known ? known : new CompletionException(cause);
    }

    /** Completes a reply that needs an export or a search of the whole namespace. */
    private CompletionStage<Object> finish(
            Object reply, LeaderHost<NamespaceCommand, NamespaceRecord, NamespaceEffect> leader, BooleanSupplier gone) {
        if (reply instanceof SnapshotPages pages) {
            return work.export(() -> export(pages, leader), gone);
        }
        if (!(reply instanceof NamespaceSearch search)) {
            return CompletableFuture.completedFuture(reply);
        }
        return work.search(search::run, gone)
                .thenCompose(found -> found instanceof NamespaceCommand command
                        ? leader.submit(command)
                        : CompletableFuture.completedFuture(found));
    }

    private NamespaceReply.Exported export(
            SnapshotPages pages, LeaderHost<NamespaceCommand, NamespaceRecord, NamespaceEffect> leader) {
        Term term = leader.term().orElseThrow(() -> RondoException.retryable(ErrorCode.NOT_LEADER, ""));
        StoredSnapshot stored = StoredSnapshot.store(
                new PagedSnapshot(pages, term.journal().level()), snapshots, SnapshotWriterId.EXPORT, term.epoch());
        return new NamespaceReply.Exported(stored.inline(), stored.reference());
    }

    /**
     * @param advertised host:port of the listener
     * @param chunks reads a whole chunk
     */
    public void campaign(String advertised, SnapshotStore store, Function<ChunkRef, byte[]> chunks, Clock clock) {
        snapshots = store;
        host = LeaderHost.start(
                coordination,
                new LeaderSpec<>(
                        Role.NAMESPACE,
                        advertised,
                        store,
                        term -> new NamespaceCore(term.epoch(), term.journal().level(), settings),
                        Wire.of(NamespaceRecord.class),
                        clock,
                        (term, effect) -> run(effect, chunks)));
        if (ProcessLog.isOfDaemon()) {
            ringLog.watch(host);
        }
    }

    /** Runs on a thread of its own. After a failure, the next request for the directory starts it again. */
    private void run(NamespaceEffect effect, Function<ChunkRef, byte[]> chunks) {
        if (effect instanceof NamespaceEffect.ReadManifest read) {
            ByteArrayOutputStream manifest = new ByteArrayOutputStream();
            read.manifest().forEach(chunk -> manifest.writeBytes(chunks.apply(chunk)));
            List<byte[]> parts = ManifestParts.of(manifest.toByteArray());
            for (int i = 0; i < parts.size(); i++) {
                Object reply = host.submit(new NamespaceCommand.ManifestRead(
                                read.directory(), read.manifest(), i, parts.size(), parts.get(i)))
                        .join();
                if (!((NamespaceReply.Done) reply).changed()) {
                    return;
                }
            }
        }
    }

    /** Submits a command of the leader itself, and waits for the reply. */
    Object submit(NamespaceCommand command) {
        return RpcClient.result(host.submit(command));
    }

    /** Completes when this process first leads, which may be never. Call it after {@link #campaign}. */
    public CompletableFuture<Void> firstTerm() {
        return host.firstTerm();
    }

    /** Whether this process leads and has recovered. */
    public boolean leads() {
        return host != null && host.term().isPresent();
    }

    /** The parts that tell its metrics and health. */
    public List<Monitored> monitored() {
        return host.monitored(out -> metrics.read(
                request ->
                        host.submit(new NamespaceCommand.ClientRequest(request)).join(),
                out));
    }

    @Override
    public void close() {
        work.close();
        ringLog.close();
        if (host != null) {
            host.close();
        }
    }
}
