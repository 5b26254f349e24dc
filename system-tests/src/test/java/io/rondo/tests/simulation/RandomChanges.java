package io.rondo.tests.simulation;

import io.rondo.base.leader.Guard;
import io.rondo.coordination.Role;
import io.rondo.dfs.chunk.ChunkSnapshotStore;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Switch;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.testing.simulation.Simulation;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Changes of every kind, on so few names that what is refused now may well succeed a little later. */
final class RandomChanges {
    static final int NODES = 3;
    static final int WORKERS = 2;

    private final Simulation random;
    private final List<Supplier<NamespaceRequest>> ofStore;
    private final List<Supplier<JobCommand>> ofMaster;
    private int ids;
    private String job = "j1-1";

    /** The file that was opened last. */
    private long inode = 2;

    private long generation;

    RandomChanges(Simulation random) {
        this.random = random;
        this.ofStore = List.of(
                () -> new NamespaceRequest.MakeDirectories(id(), directory(), "ann"),
                () -> create(file()),
                () -> new NamespaceRequest.Append(id(), file()),
                () -> new NamespaceRequest.AddChunks(id(), inode, generation, 0, List.of(chunk("i" + inode)), false),
                () -> new NamespaceRequest.JoinChunks(id(), inode, generation, 0, chunk("i" + inode)),
                () -> new NamespaceRequest.ReplaceTail(id(), inode, generation, 0, List.of()),
                () -> new NamespaceRequest.KeepOpen(inode, generation),
                () -> new NamespaceRequest.FenceWriter(file(), id()),
                () -> new NamespaceRequest.Rename(id(), file(), file()),
                () -> new NamespaceRequest.Replace(id(), file(), file()),
                () -> new NamespaceRequest.Delete(id(), random.onceIn(4) ? directory() : file(), random.onceIn(2)),
                () -> new NamespaceRequest.Concat(id(), file(), List.of(file())),
                () -> new NamespaceRequest.SetAttributes(directory(), 0700 + random.below(0100), "", "", -1, -1, id()),
                () -> new NamespaceRequest.SetQuota(directory(), random.below(6) - 1, -1, id()),
                () -> new NamespaceRequest.TakeSnapshot(id(), directory(), one("s", 2)),
                () -> new NamespaceRequest.RenameSnapshot(id(), directory(), one("s", 2), one("s", 2)),
                () -> new NamespaceRequest.DropSnapshot(id(), directory(), one("s", 2)),
                () -> new NamespaceRequest.Export(id(), one("e", 3)),
                () -> new NamespaceRequest.SafeMode(random.onceIn(8) ? Switch.ON : Switch.OFF),
                () -> new NamespaceRequest.SetWeight(one("n", NODES), random.below(3) - 1),
                () -> new NamespaceRequest.ForgetNode(one("n", NODES)),
                () -> new NamespaceRequest.RemoveSkipped(1),
                () -> new NamespaceRequest.SetReplication(1 + random.below(NODES)),
                () -> new NamespaceRequest.DiscardSnapshot(
                        List.of(chunk(ChunkSnapshotStore.WRITER_ID).id())),
                () -> new NamespaceRequest.Reserve(transaction(), List.of(new NamespaceRequest.Target("/out", true))),
                () -> new NamespaceRequest.Prepare(transaction(), "/out", List.of(chunk("t" + transaction())), 0, 0),
                () -> new NamespaceRequest.Publish(transaction(), guard()),
                () -> new NamespaceRequest.Finish(transaction()));
        this.ofMaster = List.of(
                () -> new JobCommand.Submit(submission()),
                () -> new JobCommand.Kill(job, "enough", "ann"),
                () -> new JobCommand.Remove(job),
                () -> new JobCommand.Drain(one("w", WORKERS), random.onceIn(2)),
                this::changeQueues);
    }

    NamespaceRequest ofStore() {
        return ofStore.get(random.below(ofStore.size())).get();
    }

    JobCommand ofMaster() {
        return ofMaster.get(random.below(ofMaster.size())).get();
    }

    /** Lets later changes refer to what a reply names. */
    void learn(Object reply) {
        if (reply instanceof NamespaceReply.File file) {
            inode = file.status().inode();
            generation = file.status().generation();
        } else if (reply instanceof ClientProtocol.Submitted submitted) {
            job = submitted.job();
        }
    }

    NamespaceRequest create(String path) {
        return new NamespaceRequest.Create(id(), path, true, "ann", 1, 64);
    }

    NamespaceRequest fill(PathStatus file) {
        return new NamespaceRequest.AddChunks(
                id(), file.inode(), file.generation(), 0, List.of(chunk("i" + file.inode())), true);
    }

    String id() {
        return "r" + ++ids;
    }

    private String one(String prefix, int of) {
        return prefix + random.below(of);
    }

    private String directory() {
        return one("/d", 2);
    }

    private String file() {
        return directory() + one("/f", 2);
    }

    /** A finished transaction cannot begin again, so they follow one another. */
    private String transaction() {
        return "j1-" + random.now() / 15_000;
    }

    private ChunkRef chunk(String writerId) {
        return new ChunkRef(new ChunkId(writerId, 0, ++ids, 0), 10, 0);
    }

    private Guard guard() {
        long epoch = WatchedLeader.STALE_EPOCH + random.below(2);
        return new Guard(List.of(new Guard.Condition.EpochIs(Role.JOBMASTER.label(), epoch)));
    }

    private JobSubmission submission() {
        String id = id();
        return new JobSubmission(
                id,
                "job",
                "ann",
                new JobSubmission.ProgramCode("P", List.of(), List.of()),
                JobLevel.stamp("f"),
                JobSubmission.fileOf(id),
                1,
                0,
                List.of(new JobSubmission.OutputTarget("o", "rondo:/out/" + id, false)),
                Map.of("rondo.queue", random.onceIn(2) ? "team" : ""));
    }

    private JobCommand changeQueues() {
        QueueRule rule = new QueueRule("team", 1 + random.below(3), null, null, random.onceIn(2) ? "ann" : "bob");
        return new JobCommand.ChangeQueues(
                random.onceIn(3)
                        ? new QueueProtocol.ChangeQueues(List.of(), List.of("team"), false)
                        : new QueueProtocol.ChangeQueues(List.of(rule), List.of(), false));
    }
}
