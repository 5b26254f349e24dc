package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Core;
import io.rondo.base.leader.Handlers;
import io.rondo.base.leader.KeptReply;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.chunk.ChunkSnapshotStore;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.RequestDone;
import io.rondo.dfs.namespace.core.NamespaceRecord.SafeModeSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.SkippedRemoved;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotDiscarded;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.AddChunks;
import io.rondo.dfs.protocol.NamespaceRequest.Append;
import io.rondo.dfs.protocol.NamespaceRequest.AsUser;
import io.rondo.dfs.protocol.NamespaceRequest.CheckAccess;
import io.rondo.dfs.protocol.NamespaceRequest.Concat;
import io.rondo.dfs.protocol.NamespaceRequest.Create;
import io.rondo.dfs.protocol.NamespaceRequest.Delete;
import io.rondo.dfs.protocol.NamespaceRequest.DeleteOrphans;
import io.rondo.dfs.protocol.NamespaceRequest.DescribeRing;
import io.rondo.dfs.protocol.NamespaceRequest.DiscardSnapshot;
import io.rondo.dfs.protocol.NamespaceRequest.DropSnapshot;
import io.rondo.dfs.protocol.NamespaceRequest.Export;
import io.rondo.dfs.protocol.NamespaceRequest.FenceIdleWriters;
import io.rondo.dfs.protocol.NamespaceRequest.FenceWriter;
import io.rondo.dfs.protocol.NamespaceRequest.FindLiveChunks;
import io.rondo.dfs.protocol.NamespaceRequest.Finish;
import io.rondo.dfs.protocol.NamespaceRequest.ForgetNode;
import io.rondo.dfs.protocol.NamespaceRequest.GetTable;
import io.rondo.dfs.protocol.NamespaceRequest.GetTrashInterval;
import io.rondo.dfs.protocol.NamespaceRequest.IsBeingWritten;
import io.rondo.dfs.protocol.NamespaceRequest.JoinChunks;
import io.rondo.dfs.protocol.NamespaceRequest.KeepOpen;
import io.rondo.dfs.protocol.NamespaceRequest.ListDirectory;
import io.rondo.dfs.protocol.NamespaceRequest.ListSkipped;
import io.rondo.dfs.protocol.NamespaceRequest.ListSnapshots;
import io.rondo.dfs.protocol.NamespaceRequest.MakeDirectories;
import io.rondo.dfs.protocol.NamespaceRequest.NodeReport;
import io.rondo.dfs.protocol.NamespaceRequest.Open;
import io.rondo.dfs.protocol.NamespaceRequest.OpenInode;
import io.rondo.dfs.protocol.NamespaceRequest.Prepare;
import io.rondo.dfs.protocol.NamespaceRequest.Publish;
import io.rondo.dfs.protocol.NamespaceRequest.RemoveSkipped;
import io.rondo.dfs.protocol.NamespaceRequest.Rename;
import io.rondo.dfs.protocol.NamespaceRequest.RenameSnapshot;
import io.rondo.dfs.protocol.NamespaceRequest.Replace;
import io.rondo.dfs.protocol.NamespaceRequest.ReplaceTail;
import io.rondo.dfs.protocol.NamespaceRequest.Reserve;
import io.rondo.dfs.protocol.NamespaceRequest.SafeMode;
import io.rondo.dfs.protocol.NamespaceRequest.SetAttributes;
import io.rondo.dfs.protocol.NamespaceRequest.SetQuota;
import io.rondo.dfs.protocol.NamespaceRequest.SetWeight;
import io.rondo.dfs.protocol.NamespaceRequest.Stat;
import io.rondo.dfs.protocol.NamespaceRequest.Summarize;
import io.rondo.dfs.protocol.NamespaceRequest.Switch;
import io.rondo.dfs.protocol.NamespaceRequest.TakeSnapshot;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The namespace leader's core: decides commands. It changes the state only through {@link NamespaceState#apply}.
 *
 * <p>Storage nodes ask for their orders, so the only effect is to read a manifest.
 */
public final class NamespaceCore implements Core<NamespaceCommand, NamespaceRecord, NamespaceEffect> {
    /** Ends the messages about a lost journal. */
    public static final String HOW_TO_RESTORE =
            "Put ZooKeeper's latest data back, or run bin/ring restore (bin/minicluster --restore), which uses the storage"
                    + " nodes' copies of the namespace. For an export, run bin/ring import FILE. See docs/operate/backup.md.";

    /** Entries and chunks in a listing, of some hundred bytes each. */
    private static final int MAX_LISTED = 2_000;
    /** The bytes of a path that count as one more entry. */
    private static final int BYTES_LISTED = 200;

    /** Chunks of a file in the reply that a session keeps. The client asks for the others. */
    private static final int KEPT_CHUNKS = 50;

    private static final Wire<ReplyToChange> REPLY = Wire.of(ReplyToChange.class);

    private final NamespaceState state;
    private final long epoch;
    private final int level;
    private final JournalFeed feed;

    /** When this term began, which is its id in the {@link TermHistory}. */
    private long termId;

    /** Not a part of the state, like the liveness of nodes. */
    private final LeaderSnapshots snapshots = new LeaderSnapshots();

    private final OpenListings listings;

    /** Whose request is being decided; empty for a daemon's. For the leader's thread. */
    private String askingUser = "";

    private final NamespaceMemory memory;
    private final NodeRules nodes;
    private final PathRules paths;
    private final WriterRules writers;
    private final AttributeRules attributes;
    private final TransactionRules transactions;
    private final SealedRules sealedDirectories;
    private final Permissions permissions;
    private final long trashMillis;
    private final boolean awaitNodes;
    private final Handlers<NamespaceRequest, CommandResult<NamespaceRecord, NamespaceEffect>> handlers;

    /** As a session keeps it; one component is null. Components are appended, never reordered. */
    record ReplyToChange(NamespaceReply.Done done, NamespaceReply.File file) {}

    /** @param level the cluster's feature level */
    public NamespaceCore(long epoch, int level, NamespaceSettings settings) {
        this(epoch, level, settings, Runtime.getRuntime().maxMemory());
    }

    /** A core that adds no record of its own which a cluster of an earlier feature level would refuse. */
    public NamespaceCore(long epoch, NamespaceSettings settings) {
        this(epoch, settings, Runtime.getRuntime().maxMemory());
    }

    NamespaceCore(long epoch, NamespaceSettings settings, long heapBytes) {
        this(epoch, FeatureLevels.SUPPORTED.oldest(), settings, heapBytes);
    }

    private NamespaceCore(long epoch, int level, NamespaceSettings settings, long heapBytes) {
        this.level = level;
        this.epoch = epoch;
        this.state = new NamespaceState(settings);
        this.feed = new JournalFeed(state, level);
        this.listings = new OpenListings(epoch);
        this.permissions = new Permissions(state.tree, settings.superuser());
        this.trashMillis = settings.trashMillis();
        this.awaitNodes = settings.awaitNodes();
        this.nodes = new NodeRules(state, epoch, settings.deadAfterMillis());
        this.paths = new PathRules(state, level);
        this.writers = new WriterRules(state);
        this.attributes = new AttributeRules(state);
        this.transactions = new TransactionRules(state, settings.superuser());
        this.sealedDirectories = new SealedRules(state, heapBytes);
        this.memory = new NamespaceMemory(state, heapBytes);
        this.handlers = handlers();
    }

    NamespaceState state() {
        return state;
    }

    @Override
    public CommandResult<NamespaceRecord, NamespaceEffect> decide(NamespaceCommand command, long now) {
        CommandResult<NamespaceRecord, NamespaceEffect> result = dispatch(command, now);
        if (result.records().isEmpty() || level < TermHistory.LEVEL || state.terms.last() == termId) {
            return result;
        }
        List<NamespaceRecord> records = new ArrayList<>(result.records());
        records.add(0, new NamespaceRecord.TermBegun(termId));
        return new CommandResult<>(records, result.effects(), result.reply(), result.guard(), result.replyIfRefused());
    }

    private CommandResult<NamespaceRecord, NamespaceEffect> dispatch(NamespaceCommand command, long now) {
        if (command instanceof NamespaceCommand.Follow follow) {
            if (!nodes.lostJournal().isEmpty()) {
                throw RondoException.user(ErrorCode.JOURNAL_LOST, nodes.lostJournal());
            }
            return CommandResult.reply(feed.follow(follow, now));
        }
        if (command instanceof NamespaceCommand.LostChunksCounted counted) {
            nodes.setLostChunks(counted.chunks());
            return CommandResult.reply(new NamespaceReply.Done(true));
        }
        if (command instanceof NamespaceCommand.ManifestRead read) {
            return sealedDirectories.unseal(read, level, now);
        }
        if (command instanceof NamespaceCommand.SnapshotsReferenced referenced) {
            referenced.journals().forEach(snapshots::learn);
            return CommandResult.reply(new NamespaceReply.Done(true));
        }
        if (command instanceof NamespaceCommand.OrphansSeen seen) {
            return OrphanRules.delete(seen);
        }
        return decide(((NamespaceCommand.ClientRequest) command).request(), now);
    }

    CommandResult<NamespaceRecord, NamespaceEffect> decide(NamespaceRequest request, long now) {
        RequestCheck.require(request);
        listings.expire(now);
        askingUser = "";
        try {
            CommandResult<NamespaceRecord, NamespaceEffect> result = handlers.handle(request, now);
            if (!(result.reply() instanceof NamespaceSnapshot)) { // a full namespace can still be exported
                memory.requireRoom(result.records(), now);
            }
            return result;
        } catch (NeedsUnsealing e) {
            memory.requireRoomForNames(now);
            return sealedDirectories.open(e.directory(), now);
        }
    }

    /** The requests, in groups by what must be known of the store before they can be answered. */
    private Handlers<NamespaceRequest, CommandResult<NamespaceRecord, NamespaceEffect>> handlers() {
        SnapshotRules directorySnapshots = new SnapshotRules(state);
        OrphanRules orphans = new OrphanRules(state, snapshots, epoch);
        return Handlers.<NamespaceRequest, CommandResult<NamespaceRecord, NamespaceEffect>>of(NamespaceRequest.class)
                .on(AsUser.class, this::answer)
                .on(
                        CheckAccess.class,
                        (ask, now) -> CommandResult.reply(new NamespaceReply.Done(true))) // checked before
                .on(NamespaceRequest.AsJob.class, this::answerJob)
                // The server adds the tokens and keys, which are no part of the state.
                .on(
                        NamespaceRequest.GetWriteToken.class,
                        (ask, now) -> CommandResult.reply(new NamespaceReply.Done(true)))
                .on(
                        NamespaceRequest.GetTokenKeys.class,
                        (ask, now) -> CommandResult.reply(new NamespaceReply.Done(true)))
                .on(NodeReport.class, nodes::report)
                .on(DescribeRing.class, (ask, now) -> CommandResult.reply(nodes.describe(now)))
                .requiring(this::requireStore)
                .on(ListSnapshots.class, (list, now) -> CommandResult.reply(directorySnapshots.list(list)))
                .on(
                        GetTrashInterval.class,
                        (ask, now) -> CommandResult.reply(new NamespaceReply.TrashInterval(trashMillis)))
                .on(GetTable.class, (get, now) -> CommandResult.reply(table(get.known())))
                .on(
                        ListSkipped.class,
                        (ask, now) -> CommandResult.reply(new NamespaceReply.Skipped(state.skipped.all())))
                // Also with an outdated journal, which may be all that is left.
                .on(Export.class, directorySnapshots::export)
                .requiring(nodes::requireJournal)
                .on(Stat.class, (stat, now) -> CommandResult.reply(stat(stat.path())))
                .on(ListDirectory.class, (list, now) -> CommandResult.reply(list(list, now)))
                .on(Open.class, (open, now) -> CommandResult.reply(open(open.path())))
                .on(OpenInode.class, (open, now) -> CommandResult.reply(writers.open(open, level)))
                .on(IsBeingWritten.class, (ask, now) -> CommandResult.reply(writers.isBeingWritten(ask)))
                .on(Summarize.class, (ask, now) -> CommandResult.reply(summarize(ask.path())))
                .on(FindLiveChunks.class, (ask, now) -> CommandResult.reply(orphans.findLiveChunks(ask)))
                .on(FenceIdleWriters.class, orphans::fenceIdleWriters)
                .on(
                        KeepOpen.class,
                        writers::keepOpen) // in safe mode too, which may last longer than a silent writer may
                .on(DeleteOrphans.class, (delete, now) -> CommandResult.reply(orphans.deleteOrphans(delete)))
                .on(
                        NamespaceRequest.DiscardChunks.class,
                        (discard, now) -> CommandResult.reply(orphans.discard(discard)))
                .on(DiscardSnapshot.class, (discard, now) -> discard(discard))
                .on(SetWeight.class, (set, now) -> nodes.setWeight(set))
                .on(
                        NamespaceRequest.SetReplication.class,
                        (set, now) -> answered(
                                new NamespaceRecord.ReplicationSet(set.replication()), new NamespaceReply.Done(true)))
                .on(ForgetNode.class, (forget, now) -> nodes.forget(forget))
                .on(RemoveSkipped.class, (remove, now) -> removeSkipped(remove))
                .on(SafeMode.class, (set, now) -> safeMode(set))
                .requiring(this::refuseInSafeMode)
                .on(MakeDirectories.class, (make, now) -> once(make.request(), () -> paths.makeDirectories(make, now)))
                .on(Create.class, paths::create)
                .on(Append.class, writers::append)
                .on(AddChunks.class, writers::addChunks)
                .on(ReplaceTail.class, writers::replaceTail)
                .on(JoinChunks.class, writers::join)
                .on(FenceWriter.class, (end, now) -> once(end.request(), () -> writers.fence(end)))
                .on(Rename.class, (rename, now) -> paths.rename(rename, false, now))
                .on(Replace.class, (replace, now) -> paths.rename(asRename(replace), true, now))
                .on(Delete.class, paths::delete)
                .on(SetAttributes.class, (set, now) -> once(set.request(), () -> attributes.set(set, level)))
                .on(Concat.class, attributes::concat)
                .on(SetQuota.class, (set, now) -> once(set.request(), () -> new Quotas(state).set(set)))
                .on(TakeSnapshot.class, directorySnapshots::take)
                .on(RenameSnapshot.class, (rename, now) -> directorySnapshots.rename(rename))
                .on(DropSnapshot.class, (drop, now) -> directorySnapshots.drop(drop))
                .on(Reserve.class, (reserve, now) -> transactions.reserve(reserve))
                .on(Prepare.class, (prepare, now) -> transactions.prepare(prepare))
                .on(Publish.class, transactions::publish)
                .on(Finish.class, (finish, now) -> transactions.finish(finish))
                .build();
    }

    private static Rename asRename(Replace replace) {
        return new Rename(replace.request(), replace.from(), replace.to());
    }

    private NamespaceReply table(long known) {
        SlotTable table = state.nodes.table();
        return new NamespaceReply.Table(
                table.version() > known ? Optional.of(table) : Optional.empty(), state.nodes.cluster());
    }

    private CommandResult<NamespaceRecord, NamespaceEffect> removeSkipped(RemoveSkipped remove) {
        return answered(new SkippedRemoved(remove.through()), new NamespaceReply.Done(!state.skipped.isEmpty()));
    }

    private void requireStore(NamespaceRequest request) {
        if (state.nodes.cluster().isEmpty()) {
            nodes.requireJournal(request); // otherwise a store whose journal is lost would look empty
            requireNode();
        }
    }

    /** Until a node has reported its cluster, a new store looks like one whose journal is lost. */
    private void requireNode() {
        if (awaitNodes) {
            throw RondoException.retryable("no-node", "No storage node has reported to the namespace leader yet.");
        }
    }

    private CommandResult<NamespaceRecord, NamespaceEffect> answer(AsUser as, long now) {
        permissions.check(as.user(), as.request());
        askingUser = as.user().user();
        CommandResult<NamespaceRecord, NamespaceEffect> result = handlers.handle(as.request(), now);
        if (as.request() instanceof Append) {
            return WriterRules.openedBy(as.user().user(), result);
        }
        if (result.reply() instanceof NamespaceReply.Sealed sealed) {
            permissions.checkManifest(as.user(), sealed);
        }
        return result.reply() instanceof NamespaceReply.Listing listing
                ? CommandResult.reply(permissions.readable(as.user(), listing))
                : result;
    }

    private CommandResult<NamespaceRecord, NamespaceEffect> answerJob(NamespaceRequest.AsJob job, long now) {
        AsUser as = job.submitter();
        if (as.request() instanceof Reserve reserve) {
            if (!state.transactions.has(reserve.transaction())) {
                permissions.checkOutputs(as.user(), reserve.outputs());
            }
            return handlers.handle(reserve, now);
        }
        if (as.request() instanceof Publish publish) { // others may have made these paths since the reservation
            permissions.checkOutputs(as.user(), transactions.unpublishedOutputs(publish.transaction()));
            transactions.additions(publish.transaction()).forEach(each -> permissions.checkAddition(as.user(), each));
            return handlers.handle(publish, now);
        }
        transactions.requireRunning(job.transaction(), as.user().user());
        boolean ownChunks = as.request().equals(new NamespaceRequest.GetWriteToken("t" + job.transaction()));
        return ownChunks ? handlers.handle(as.request(), now) : answer(as, now);
    }

    private CommandResult<NamespaceRecord, NamespaceEffect> safeMode(SafeMode set) {
        boolean on = set.to() == Switch.ON || set.to() == Switch.ASK && state.safeMode.get();
        NamespaceReply reply = new NamespaceReply.Done(on);
        return on == state.safeMode.get() ? CommandResult.reply(reply) : answered(new SafeModeSet(on), reply);
    }

    /** Users' requests fail; those of a job at its commit are retried. */
    private void refuseInSafeMode(NamespaceRequest request) {
        if (state.safeMode.get()) {
            throw new RondoException(
                    TransactionRules.isCommitStep(request) ? ErrorKind.RETRYABLE : ErrorKind.USER,
                    "safe-mode",
                    "The store is in safe mode, so nothing in it may be changed. bin/ring safemode leave ends that.");
        }
    }

    private CommandResult<NamespaceRecord, NamespaceEffect> discard(DiscardSnapshot discard) {
        if (discard.chunks().stream().anyMatch(chunk -> !chunk.writerId().startsWith(ChunkSnapshotStore.WRITER_ID))) {
            throw RondoException.user("foreign-chunk", "Only chunks of leaders' snapshots can be discarded.");
        }
        return answered(new SnapshotDiscarded(discard.chunks()), new NamespaceReply.Done(true));
    }

    private NamespaceReply stat(String path) {
        Optional<NamespaceTree.Location> place = state.tree.find(StorePath.of(path));
        if (place.isPresent() && !place.get().inside().isEmpty()) {
            return sealed(place.get());
        }
        return new NamespaceReply.Status(place.map(found -> found.inode().status(found.path())));
    }

    private NamespaceReply.Sealed sealed(NamespaceTree.Location place) {
        return ((SealedDirectory) place.inode()).reply(place.path(), place.inside(), level);
    }

    private NamespaceTree.Location found(String path) {
        return state.tree.find(StorePath.of(path)).orElseThrow(() -> StorePath.missing(path));
    }

    private NamespaceReply list(ListDirectory list, long now) {
        NamespaceTree.Location place = found(list.path());
        if (place.inode() instanceof SealedDirectory) {
            return sealed(place);
        }
        if (place.inode() instanceof FileInode file) {
            return new NamespaceReply.Listing(List.of(entry(file, place.path(), list.chunks())), false, "");
        }
        DirectoryInode directory = listings.directoryFor(askingUser, list, (DirectoryInode) place.inode(), now);
        String above = place.path().equals("/") ? "/" : place.path() + "/";
        List<NamespaceReply.File> entries = new ArrayList<>();
        int[] size = new int[1];
        boolean[] more = new boolean[1];
        directory.children().visitAfter(list.after(), child -> {
            more[0] = size[0] >= MAX_LISTED;
            if (!more[0]) {
                NamespaceReply.File entry = entry(child, above + child.name(), list.chunks());
                entries.add(entry);
                size[0] += 1 + entry.chunks().size() + entry.status().path().length() / BYTES_LISTED;
            }
            return !more[0];
        });
        if (more[0]) {
            listings.keep(askingUser, list.path(), directory, directory == place.inode(), now);
        }
        return new NamespaceReply.Listing(entries, more[0], listings.version(directory));
    }

    private static NamespaceReply.File entry(Inode inode, String path, boolean chunks) {
        return chunks && inode instanceof FileInode file
                ? FileReplies.of(file, path)
                : new NamespaceReply.File(inode.status(path), List.of());
    }

    private NamespaceReply open(String path) {
        NamespaceTree.Location place = found(path);
        if (!place.inside().isEmpty()) {
            return sealed(place);
        }
        if (place.inode() instanceof FileInode file) {
            return entry(file, place.path(), true);
        }
        throw RondoException.user(ErrorCode.IS_A_DIRECTORY, path + " is a directory.");
    }

    private NamespaceReply summarize(String path) {
        NamespaceTree.Location place = found(path);
        if (!place.inside().isEmpty()) {
            return sealed(place);
        }
        SubtreeTotals totals = place.inode().totals();
        Quota quota = place.inode().quota();
        return new NamespaceReply.Summary(
                totals.files(), totals.directories(), totals.bytes(), totals.space(), quota.names(), quota.space());
    }

    /**
     * Applies a request only once, also if applying it twice in a row would change nothing: when a client repeats it
     * after a lost reply, others may have changed the state in between.
     */
    private CommandResult<NamespaceRecord, NamespaceEffect> once(
            String request, Supplier<CommandResult<NamespaceRecord, NamespaceEffect>> rule) {
        Optional<NamespaceReply> before = state.retryCache.replyToChange(request);
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        CommandResult<NamespaceRecord, NamespaceEffect> decision = rule.get();
        if (decision.records().isEmpty()) {
            return decision;
        }
        List<NamespaceRecord> records = new ArrayList<>(decision.records());
        records.add(new RequestDone(request));
        return CommandResult.of(records, decision.effects(), decision.reply());
    }

    private CommandResult<NamespaceRecord, NamespaceEffect> answered(NamespaceRecord record, NamespaceReply reply) {
        return CommandResult.of(List.of(record), List.of(), reply);
    }

    @Override
    public KeptReply keep(Object reply) {
        if (reply instanceof NamespaceSnapshot) {
            return KeptReply.of(SnapshotRules.exportInterrupted());
        }
        if (reply instanceof NamespaceReply.File file) {
            List<ChunkRef> first =
                    file.chunks().subList(0, Math.min(KEPT_CHUNKS, file.chunks().size()));
            return KeptReply.of(REPLY.encode(new ReplyToChange(null, new NamespaceReply.File(file.status(), first))));
        }
        return KeptReply.of(REPLY.encode(new ReplyToChange((NamespaceReply.Done) reply, null)));
    }

    @Override
    public Object recall(byte[] reply) {
        ReplyToChange kept = REPLY.decode(reply);
        return kept.file() != null ? kept.file() : kept.done();
    }

    @Override
    public void apply(NamespaceRecord record) {
        state.apply(record);
        memory.applied(record);
        feed.applied(record);
    }

    @Override
    public void commit() {
        state.commit();
    }

    @Override
    public void rollback() {
        state.rollback();
        feed.rolledBack();
        listings.clear();
    }

    @Override
    public void setAside(NamespaceRecord record, String cause) {
        state.skip(record, cause);
    }

    @Override
    public Predicate<NamespaceCommand> unchangedReads() {
        return new UnchangedReads(state);
    }

    @Override
    public List<NamespaceEffect> resume(long now) {
        termId = now;
        nodes.begin();
        return List.of();
    }

    @Override
    public SnapshotPages capture() {
        return new NamespaceSnapshot(state);
    }

    @Override
    public void restore(Iterator<byte[]> pages) {
        NamespaceSnapshot.restore(pages, state);
        memory.measure();
    }

    @Override
    public void restoreUnpaged(byte[] snapshot) {
        LegacyTree.restore(snapshot, state);
        memory.measure();
    }
}
