package io.rondo.coordination.memory;

import io.rondo.base.leader.Guard;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.coordination.CoordinationLimits;
import io.rondo.coordination.Membership.Member;
import io.rondo.coordination.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * The service that many {@link MemoryCoordination} sessions share, as a cluster shares ZooKeeper. It is guarded by
 * this object's monitor; listeners are called outside the monitor.
 */
public final class MemoryService {
    private final Executor executor;
    private final Map<Role, RoleState> states = new EnumMap<>(Role.class);
    private final Map<String, byte[]> cells = new HashMap<>();
    private final Map<String, Announced> members = new TreeMap<>();
    private final List<Watcher> watchers = new ArrayList<>();

    /** The service's data for one role. */
    static final class RoleState {
        long epoch;
        String advertised = "";
        final List<MemoryCandidacy> queue = new ArrayList<>();
        final StoredJournal storedJournal = new StoredJournal();
    }

    private record Announced(MemoryCoordination session, Member member) {}

    private record Watcher(SerialExecutor calls, Consumer<List<Member>> changed) {}

    /** Creates a service that calls listeners on its own threads, at most one for each listener. */
    public MemoryService() {
        this(Executors.newCachedThreadPool(new DaemonThreads("memory-coordination")));
    }

    /**
     * Creates a service that calls listeners by {@code executor}, which must not run a task before {@code execute}
     * returns. If a test runs the tasks itself, the order of all events is determined.
     */
    public MemoryService(Executor executor) {
        this.executor = executor;
        for (Role role : Role.values()) {
            states.put(role, new RoleState());
        }
    }

    /** Opens a session. */
    public MemoryCoordination connect() {
        return new MemoryCoordination(this);
    }

    SerialExecutor serial() {
        return new SerialExecutor(executor);
    }

    RoleState state(Role role) {
        return states.get(role);
    }

    /** Elects the first candidate in the queue, unless it is elected already. */
    void elect(Role role) {
        RoleState state = state(role);
        if (!state.queue.isEmpty()) {
            MemoryCandidacy first = state.queue.get(0);
            if (!first.elected()) {
                state.epoch++;
                state.advertised = first.advertised();
                first.grantTerm(state.epoch);
            }
        }
    }

    /** Ends the current term. Its leader goes to the end of the queue. */
    void depose(Role role) {
        RoleState state = state(role);
        if (!state.queue.isEmpty()) {
            state.queue.get(0).depose();
        }
    }

    /** Checks all conditions, and writes the cells if all conditions hold. Returns whether they hold. */
    boolean checkAndWrite(Guard guard) {
        Map<String, byte[]> writes = new HashMap<>();
        for (Guard.Condition condition : guard.conditions()) {
            if (condition instanceof Guard.Condition.EpochIs epoch) {
                if (epochOf(epoch.role()) != epoch.epoch()) {
                    return false;
                }
            } else if (condition instanceof Guard.Condition.WriteOnce once) {
                CoordinationLimits.require(
                        "bytes of node " + once.cell(), once.value().length, CoordinationLimits.NODE_BYTES);
                byte[] present = cells.get(once.cell());
                if (present != null && !Arrays.equals(present, once.value())) {
                    return false;
                }
                writes.put(once.cell(), once.value().clone());
            }
        }
        cells.putAll(writes);
        return true;
    }

    /** Returns -1 for a role that has never had a leader, since ZooKeeper has no node for its epoch. */
    private long epochOf(String label) {
        for (Role role : Role.values()) {
            if (role.label().equals(label) && state(role).epoch > 0) {
                return state(role).epoch;
            }
        }
        return -1;
    }

    synchronized Optional<byte[]> cell(String cell) {
        return Optional.ofNullable(cells.get(cell)).map(byte[]::clone);
    }

    synchronized void forget(String cell) {
        cells.remove(cell);
    }

    synchronized void announce(MemoryCoordination session, Member member) {
        CoordinationLimits.require("members", members.size() + 1L, CoordinationLimits.CHILDREN);
        members.put(member.id(), new Announced(session, member));
        membersChanged();
    }

    synchronized void leave(MemoryCoordination session, String id) {
        Announced present = members.get(id);
        if (present != null && present.session() == session) {
            members.remove(id);
            membersChanged();
        }
    }

    synchronized List<Member> members() {
        return members.values().stream().map(Announced::member).toList();
    }

    synchronized AutoCloseable watch(Consumer<List<Member>> changed) {
        Watcher watcher = new Watcher(serial(), changed);
        watchers.add(watcher);
        notifyWatcher(watcher);
        return () -> unwatch(watcher);
    }

    private synchronized void unwatch(Watcher watcher) {
        watchers.removeIf(other -> other.calls() == watcher.calls());
    }

    private void membersChanged() {
        watchers.forEach(this::notifyWatcher);
    }

    private void notifyWatcher(Watcher watcher) {
        List<Member> now = members();
        watcher.calls().execute(() -> watcher.changed().accept(now));
    }
}
