package io.rondo.coordination.zookeeper;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.time.Clock;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One term. Its lease is renewed by a sync, which the ensemble's leader must answer, and a read of the epoch after
 * it. While the session lives, no other process can have been elected. A read alone proves nothing, as a follower
 * that has lost its ensemble answers too.
 */
final class ZooKeeperTerm implements Term {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperTerm.class);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MIN_HEARTBEAT_MILLIS = 50;
    private static final int HEARTBEATS_PER_SESSION = 8;

    private final Role role;
    private final long epoch;
    private final FeatureLevelNode.Finalised level;
    private final ZooKeeperSession session;
    private final Lease lease = new Lease(Clock.SYSTEM);
    private final Consumer<ZooKeeperTerm> onOver;
    private final ScheduledExecutorService executor;
    private final ScheduledExecutorService renewal;
    private final ZooKeeperJournal journal;
    private volatile boolean over;

    ZooKeeperTerm(
            Role role,
            long epoch,
            FeatureLevelNode.Finalised level,
            ZooKeeperSession session,
            SnapshotStore snapshots,
            Consumer<ZooKeeperTerm> onOver) {
        this.role = role;
        this.epoch = epoch;
        this.level = level;
        this.session = session;
        this.onOver = onOver;
        this.executor = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(role.label() + "-journal"));
        this.renewal = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(role.label() + "-lease"));
        this.journal = new ZooKeeperJournal(session, this, snapshots);
        renewal.execute(this::renew);
    }

    private void renew() {
        long sent = Clock.SYSTEM.nanos();
        long next = MIN_HEARTBEAT_MILLIS;
        try {
            int sessionMillis = session.negotiatedMillis();
            next = Math.max(next, sessionMillis / HEARTBEATS_PER_SESSION);
            Stat stat = new Stat();
            session.readSynced(ZooKeeperPaths.epoch(role), stat);
            if (stat.getVersion() != epoch) {
                end("another leader has a later epoch");
            } else if (!levelIsUnchanged()) {
                end("the cluster's feature level was changed");
            } else {
                lease.acknowledged(sent, sessionMillis);
            }
        } catch (KeeperException.NoNodeException e) {
            end("the node of its epoch is gone");
        } catch (Exception e) {
            LOG.debug("the lease of {} was not renewed: {}", role, e.toString());
        } catch (Error e) { // without renewal this leader would keep others from leading
            end("its lease cannot be renewed: " + e);
            throw e;
        }
        try {
            renewal.schedule(this::renew, next, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the {} term {} is over", role, epoch, e);
        }
    }

    private boolean levelIsUnchanged() throws Exception {
        Stat stat = session.client().checkExists().forPath(ZooKeeperPaths.level());
        return stat != null && stat.getVersion() == level.version();
    }

    CuratorOp check() throws Exception {
        return session.client()
                .transactionOp()
                .check()
                .withVersion(Math.toIntExact(epoch))
                .forPath(ZooKeeperPaths.epoch(role));
    }

    void requireActive() {
        if (over) {
            throw RondoException.retryable(ErrorCode.NOT_LEADER, "");
        }
    }

    /** Waits a moment before ZooKeeper is asked again. */
    void pause() {
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    Executor executor() {
        return executor;
    }

    /** Ends the term. Returns the exception to throw. */
    RondoException end(String reason) {
        boolean first;
        synchronized (this) {
            first = !over;
            over = true;
        }
        if (first) {
            LOG.info("Term {} as {} is over: {}", epoch, role.title(), reason);
            renewal.shutdown();
            executor.shutdown();
            onOver.accept(this);
        }
        return RondoException.retryable(ErrorCode.NOT_LEADER, "");
    }

    @Override
    public Role role() {
        return role;
    }

    int level() {
        return level.level();
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public boolean mayDecide() {
        return !over && session.connected() && lease.holds();
    }

    @Override
    public boolean isOver() {
        return over;
    }

    @Override
    public Journal journal() {
        return journal;
    }

    @Override
    public void resign(String reason) {
        end(reason);
    }
}
