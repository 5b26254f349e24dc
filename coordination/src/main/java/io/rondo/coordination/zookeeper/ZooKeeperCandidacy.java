package io.rondo.coordination.zookeeper;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.coordination.Coordination.Candidacy;
import io.rondo.coordination.Coordination.TermListener;
import io.rondo.coordination.Role;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.framework.state.ConnectionStateListener;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A candidate for one role. The latch only says whose turn it is. A term begins when a transaction raises the version
 * of the epoch node, and checks that the latch's node still exists.
 */
final class ZooKeeperCandidacy implements Candidacy {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperCandidacy.class);

    /**
     * How long a process waits if its version does not support the cluster's feature level, so that others can lead.
     */
    private static final long WRONG_VERSION_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ZooKeeperSession session;
    private final FeatureLevelNode levels;
    private final Role role;
    private final String advertised;
    private final SnapshotStore snapshots;
    private final TermListener listener;
    private final ExecutorService thread;
    /** Ends the term at once when the session is lost, even while the thread is busy with a listener. */
    private final ConnectionStateListener connection = (ignored, state) -> {
        if (state == ConnectionState.LOST) {
            endTerm("the session was lost");
        }
    };

    private LeaderLatch latch;
    /** The term that the listener knows as granted. */
    private volatile ZooKeeperTerm term;

    private volatile boolean closed;

    ZooKeeperCandidacy(
            ZooKeeperSession session,
            FeatureLevelNode levels,
            Role role,
            String advertised,
            SnapshotStore snapshots,
            TermListener listener) {
        this.session = session;
        this.levels = levels;
        this.role = role;
        this.advertised = advertised;
        this.snapshots = snapshots;
        this.listener = listener;
        this.thread = Executors.newSingleThreadExecutor(new DaemonThreads(role.label() + "-election"));
        session.client().getConnectionStateListenable().addListener(connection);
        run(this::join);
    }

    /** Runs all steps on one thread, in order. After the close it runs none. */
    private void run(Runnable step) {
        try {
            thread.execute(step);
        } catch (RejectedExecutionException e) {
            LOG.debug("{} is closed", role, e);
        }
    }

    private void join() {
        if (closed) {
            return;
        }
        LeaderLatch ownLatch = new LeaderLatch(session.client(), ZooKeeperPaths.latch(role), advertised);
        latch = ownLatch;
        ownLatch.addListener(
                new LeaderLatchListener() {
                    @Override
                    public void isLeader() {
                        begin(ownLatch);
                    }

                    @Override
                    public void notLeader() {
                        if (ownLatch == latch) {
                            endTerm("the session was lost");
                        }
                    }
                },
                thread);
        try {
            ownLatch.start();
        } catch (Exception e) {
            LOG.warn("cannot stand for {}: {}", role, e.toString());
        }
    }

    private void begin(LeaderLatch ownLatch) {
        if (term != null && term.isOver()) {
            reportEnd(term);
        }
        while (!closed && ownLatch == latch && ownLatch.hasLeadership() && term == null) {
            try {
                long id = session.id();
                ZooKeeperTerm begun = beginTerm(ownLatch);
                term = begun;
                if (session.id() != id) {
                    // The listener for lost sessions did not know the term yet.
                    begun.end("the session was lost as it began");
                }
                LOG.info("{} was elected {} for term {}", advertised, role.title(), begun.epoch());
                listener.granted(begun);
                return;
            } catch (RondoException e) {
                LOG.error("{} cannot lead: {}", advertised, e.getMessage());
                closeLatch();
                LockSupport.parkNanos(WRONG_VERSION_NANOS);
                run(this::join);
                return;
            } catch (Exception e) {
                LOG.info("the {} term did not begin: {}", role.title(), e.toString());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    private ZooKeeperTerm beginTerm(LeaderLatch ownLatch) throws Exception {
        String path = ZooKeeperPaths.epoch(role);
        session.ensure(path, new byte[0]);
        Stat stat = new Stat();
        session.readSynced(path, stat);
        FeatureLevelNode.Finalised level = levels.forTerm();
        EpochRecord mine = new EpochRecord(advertised, UUID.randomUUID().toString());
        try {
            session.write(List.of(
                    session.client().transactionOp().check().forPath(ownLatch.getLastPathIsLeader()),
                    levels.check(level),
                    session.client()
                            .transactionOp()
                            .setData()
                            .withVersion(stat.getVersion())
                            .forPath(path, EpochRecord.WIRE.encode(mine))));
        } catch (Exception e) {
            byte[] present = session.readSynced(path, stat);
            if (present.length == 0 || !EpochRecord.WIRE.decode(present).nonce().equals(mine.nonce())) {
                throw e;
            }
            return term(stat.getVersion(), level); // only the reply was lost
        }
        return term(stat.getVersion() + 1L, level);
    }

    private ZooKeeperTerm term(long epoch, FeatureLevelNode.Finalised level) {
        return new ZooKeeperTerm(role, epoch, level, session, snapshots, ended -> run(() -> ended(ended)));
    }

    /** Called when a term has ended. Lets other processes lead, and stands for election again. */
    private void ended(ZooKeeperTerm ended) {
        if (ended == term && !closed) {
            reportEnd(ended);
            closeLatch();
            join();
        }
    }

    private void reportEnd(ZooKeeperTerm ended) {
        term = null;
        listener.ended(ended);
    }

    private void endTerm(String reason) {
        ZooKeeperTerm current = term;
        if (current != null) {
            current.end(reason);
        }
    }

    private void closeLatch() {
        try {
            latch.close(LeaderLatch.CloseMode.SILENT);
        } catch (IOException | IllegalStateException e) { // IllegalStateException if the latch is closed already
            LOG.debug("the latch of {} failed to close", role, e);
        }
    }

    @Override
    public void close() {
        session.client().getConnectionStateListenable().removeListener(connection);
        closed = true;
        endTerm("it was given up");
        run(() -> {
            if (term != null) {
                endTerm("it was given up");
                reportEnd(term);
            }
            if (latch != null) {
                closeLatch();
            }
        });
        thread.shutdown();
        try {
            if (!thread.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.warn("the candidacy for {} did not end in time", role);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
