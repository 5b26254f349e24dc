package io.rondo.dfs.client;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import java.util.List;
import java.util.Set;

/**
 * The messages of {@code bin/check}. Workers and web servers take no calls, so the masters pass a check on:
 *
 * <ol>
 *   <li>The command learns the announced addresses from every master, leading or not, with an empty {@link #CHECK}.
 *   <li>It gives every master an {@link Order} with all of them.
 *   <li>A master answers the daemons' announcements of their settings with that order. It holds these calls open, so
 *       that an order reaches a daemon at once.
 *   <li>Each daemon tries the addresses that its role uses, and sends its {@link Result} to every master.
 *   <li>The command repeats its order until each daemon's result is with some master.
 * </ol>
 */
public final class CheckProtocol {
    private CheckProtocol() {}

    public static final RpcMethod<Order, Status> CHECK =
            new RpcMethod<>("jobmaster/check", Order.class, Status.class, Set.of(PeerRole.CLIENT));

    /** Without certificates, the web server calls as a client. */
    public static final RpcMethod<Result, Taken> REPORT = new RpcMethod<>(
            "jobmaster/report-check",
            Result.class,
            Taken.class,
            Set.of(PeerRole.MASTER, PeerRole.STORAGE, PeerRole.WORKER, PeerRole.WEB, PeerRole.CLIENT));

    /** What a daemon serves at an address. Constants are appended, never reordered. */
    public enum Port {
        MASTER("the master"),
        STORAGE("the storage node"),
        STORAGE_DATA("the storage node's data port"),
        SHUFFLE("the worker"),
        WEB("the web server"),
        ZOOKEEPER("ZooKeeper");

        private final String title;

        Port(String title) {
            this.title = title;
        }

        /** Whether processes of this role connect to such a port. A firewall may keep the others out. */
        public boolean isUsedBy(PeerRole role) {
            return switch (this) {
                case MASTER, STORAGE, STORAGE_DATA -> true;
                case SHUFFLE -> role == PeerRole.WORKER;
                case WEB -> role == PeerRole.CLIENT;
                case ZOOKEEPER -> role == PeerRole.MASTER || role == PeerRole.STORAGE;
            };
        }
    }

    /** @param address as host:port */
    public record Target(Port port, String address) {
        /** Such as "the worker at b:7003". */
        public String title() {
            return port.title + " at " + address;
        }
    }

    /** @param id unique for each check; empty only to ask for the status */
    public record Order(String id, List<Target> targets) {}

    /** The kinds of problems. Their names are part of the JSON of {@code bin/check}. Constants are appended. */
    public enum Cause {
        UNKNOWN_NAME,
        CLOSED_PORT,
        CERTIFICATE,
        REFUSED,
        NO_ANSWER,
        EXPIRY,
        CLOCK,
        SILENT_DAEMON,
        MISSING_DAEMON,
        SHARED_ADDRESS,
        LAGGING_COPY,
        LOST_CHUNKS,
        FULL_DISK
    }

    /** @param why in sentences, with what to do */
    public record Failure(Target target, Cause cause, String why) {}

    /**
     * What one daemon has found.
     *
     * @param name as in its announcement of its settings
     * @param tried the addresses that it has tried
     * @param failures the first of those that failed
     * @param expiry of its certificate, in ms since 1970; null if it has none
     * @param clock its time when it sent this, in ms since 1970
     */
    public record Result(
            String id, PeerRole role, String name, int tried, List<Failure> failures, Long expiry, long clock) {}

    public record Taken() {}

    /** @param aheadMillis how far the daemon's clock is ahead of the master's */
    public record Received(Result result, long aheadMillis) {}

    /** @param name as in its announcement of its settings */
    public record Daemon(PeerRole role, String name) {}

    /**
     * What one master knows.
     *
     * @param targets one for each daemon's port, so an address that two workers have announced is there twice
     * @param daemons those that have announced their settings to it lately
     * @param clock its time, in ms since 1970
     */
    public record Status(
            List<Target> targets, List<Daemon> daemons, List<Received> results, boolean leads, long clock) {}
}
