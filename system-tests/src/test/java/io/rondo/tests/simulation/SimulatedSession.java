package io.rondo.tests.simulation;

import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.coordination.Coordination.TermListener;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import io.rondo.coordination.memory.MemoryCoordination;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A process's session with the coordination service over the network. Heartbeats keep it alive, and each side decides
 * by itself whether it still lives. It models ZooKeeper's client with Curator: a lease of half the session's timeout
 * after the sending of the last answered heartbeat, LOST after a whole timeout of silence, and a new session at the
 * next contact.
 */
final class SimulatedSession {
    private static final int BEAT_MILLIS = 1_200;
    private static final int CALL_MILLIS = 4_000;

    private final SimulatedDaemon owner;
    private final int start;
    private final SimulatedCluster world;
    private final SimulatedEnsemble ensemble;
    private final MemoryCoordination twin;
    private long heardAt;
    private boolean expired;
    private long answeredAt;
    private long leaseEnds;
    private boolean lost;

    SimulatedSession(SimulatedDaemon owner) {
        this.owner = owner;
        this.start = owner.starts();
        this.world = owner.world;
        this.ensemble = world.ensemble;
        this.twin = ensemble.service.connect();
        ensemble.opened(this);
        hear();
        answered(world.simulation.now());
        owner.after(BEAT_MILLIS, this::beat);
    }

    private void beat() {
        long now = world.simulation.now();
        if (!lost && now - answeredAt > SimulatedEnsemble.SESSION_MILLIS) {
            lost = true;
            twin.suspend();
            twin.notice(); // ends its terms
        }
        world.network.send(owner, ensemble, () -> {
            boolean lives = !expired;
            if (lives) {
                hear();
            }
            world.network.send(ensemble, owner, owner.guarded(start, () -> heardBack(now, lives)));
        });
        owner.after(BEAT_MILLIS, this::beat);
    }

    private void heardBack(long sentAt, boolean lived) {
        if (lost) {
            if (!expired) {
                twin.expireUnnoticed();
            }
            hear();
            lost = false;
            expired = false;
            twin.notice(); // it may have been elected in the meantime
            twin.resume();
        } else if (!lived && expired) {
            hear();
            expired = false;
            twin.notice(); // then starts a new session
        }
        answered(sentAt);
    }

    private void answered(long sentAt) {
        answeredAt = world.simulation.now();
        leaseEnds = Math.max(leaseEnds, sentAt + SimulatedEnsemble.SESSION_MILLIS / 2);
    }

    /** The service got a heartbeat. */
    void hear() {
        heardAt = world.simulation.now();
    }

    void expireIfSilent() {
        if (world.simulation.now() - heardAt > SimulatedEnsemble.SESSION_MILLIS) {
            expire();
        }
    }

    /**
     * Ends the session despite its heartbeats. Both sides know at once, since a leader would otherwise continue until
     * its lease ends.
     */
    void end() {
        expire();
        heardBack(world.simulation.now(), false);
    }

    /** Ends the session, and does not tell its owner. */
    void expire() {
        if (!expired) {
            expired = true;
            twin.expireUnnoticed();
        }
    }

    boolean isExpired() {
        return expired;
    }

    /** Whether the session will not be used any more. */
    boolean isOver() {
        return expired && (!owner.up() || owner.starts() != start);
    }

    boolean isOf(SimulatedDaemon process) {
        return owner == process && owner.starts() == start;
    }

    SimulatedDaemon owner() {
        return owner;
    }

    void campaign(Role role, SnapshotStore snapshots, TermListener listener) {
        twin.campaign(role, owner.name, snapshots, new TermListener() {
            private RemoteTerm current;

            @Override
            public void granted(Term term) {
                RemoteTerm begun = new RemoteTerm(term);
                owner.guarded(start, () -> {
                            current = begun;
                            listener.granted(begun);
                        })
                        .run();
            }

            @Override
            public void ended(Term term) {
                owner.guarded(start, () -> {
                            if (current != null) {
                                listener.ended(current);
                            }
                        })
                        .run();
            }
        });
    }

    /** The name of the leading process, as far as this session knows. */
    Optional<String> leader(Role role) {
        return twin.leader(role).map(hint -> hint.advertised());
    }

    CompletableFuture<Optional<byte[]>> read(String cell) {
        return world.network.call(
                owner, ensemble, CALL_MILLIS, () -> CompletableFuture.completedFuture(ensemble.cell(cell)));
    }

    CompletableFuture<Boolean> forget(String cell) {
        return world.network.call(owner, ensemble, CALL_MILLIS, () -> {
            ensemble.forget(cell);
            return CompletableFuture.completedFuture(true);
        });
    }

    /** A term of the in-memory service, as the remote leader sees it. */
    private final class RemoteTerm implements Term {
        private final Term term;
        private final RemoteJournal journal;

        RemoteTerm(Term term) {
            this.term = term;
            this.journal = new RemoteJournal(SimulatedSession.this, term, this::mayDecide);
        }

        @Override
        public Role role() {
            return term.role();
        }

        @Override
        public long epoch() {
            return term.epoch();
        }

        @Override
        public boolean mayDecide() {
            return !lost && world.simulation.now() < leaseEnds && term.mayDecide();
        }

        @Override
        public boolean isOver() {
            return term.isOver();
        }

        @Override
        public Journal journal() {
            return journal;
        }

        @Override
        public void resign(String reason) {
            if (expired) { // the write was refused since the session expired, so the process starts a new one
                heardBack(world.simulation.now(), false);
            } else {
                term.resign(reason);
            }
        }
    }
}
