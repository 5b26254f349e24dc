package io.rondo.jobmaster.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.ClientSessions;
import io.rondo.base.rpc.FirstAnswer;
import io.rondo.base.rpc.KnownLeader;
import io.rondo.base.rpc.LeaderLog;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Calls the leading jobmaster: follows redirects and retries until the caller's timeout. If a master answers that none
 * leads yet, an election is under way, and the timeout is {@value #ELECTION_FACTOR} times as long.
 */
public final class JobMasterClient {
    private static final LeaderLog LOG = new LeaderLog("The leading jobmaster");
    private static final Duration CALL = Duration.ofSeconds(15);
    private static final Duration PROBE = Duration.ofSeconds(3);
    private static final long PAUSE = 50_000_000;
    private static final int ELECTION_FACTOR = 3;

    private final List<Address> masters;
    private final RpcNetwork network;
    private final String visitor;
    private final KnownLeader leader = new KnownLeader();
    private final ClientSessions sessions = new ClientSessions();
    private final AtomicInteger next = new AtomicInteger();

    public JobMasterClient(List<Address> masters, RpcNetwork network) {
        this(masters, network, "");
    }

    /** @param visitor the person for whom a web server with a certificate calls; else empty */
    JobMasterClient(List<Address> masters, RpcNetwork network, String visitor) {
        this.masters = List.copyOf(masters);
        this.network = network;
        this.visitor = visitor;
    }

    private static boolean isChange(RpcMethod<?, ?> method) {
        for (RpcMethod<?, ?> change : ClientProtocol.CHANGES) {
            if (change.name().equals(method.name())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the reply or throws the master's refusal. A RETRYABLE refusal is thrown only after the timeout, and
     * RETRYABLE {@code no-cluster} if no leader has answered by then. If the
     * thread is interrupted, throws RETRYABLE {@code interrupted} at once, and the thread stays interrupted.
     *
     * <p>A change takes effect at most once; after a RETRYABLE failure it is not known whether it does.
     */
    public <Q, A> A call(RpcMethod<Q, A> method, Q request, Duration timeout) {
        if (visitor.isEmpty() && isChange(method)) {
            try (ClientSessions.Change change = sessions.begin()) {
                return callLeader(master -> change.send(stamp -> master.call(method, request, CALL, stamp)), timeout);
            }
        }
        if (visitor.isEmpty()) {
            return callLeader(master -> master.call(method, request, CALL), timeout);
        }
        ClientProtocol.VisitorCall call = new ClientProtocol.VisitorCall(
                visitor, method.name(), Wire.of(method.request()).encode(request));
        return Wire.of(method.reply())
                .decode(callLeader(master -> master.call(ClientProtocol.FOR_VISITOR, call, CALL), timeout)
                        .reply());
    }

    private <A> A callLeader(Function<RpcClient, CompletableFuture<A>> call, Duration timeout) {
        long start = System.nanoTime();
        boolean answered = false;
        RondoException refusal = null;
        Address refusing = null;
        for (int tries = 1; ; tries++) {
            Address asked = target();
            RondoException failure;
            try {
                A reply = call.apply(network.client(asked)).get();
                leader.answered(asked);
                LOG.answered(asked);
                return reply;
            } catch (ExecutionException e) {
                failure = known(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw interrupted(e);
            }
            LOG.failed(asked, failure);
            if (failure.kind() != ErrorKind.RETRYABLE || failure.is(ErrorCode.OUTCOME_UNKNOWN)) {
                throw failure;
            }
            leader.failed(asked, failure);
            answered |= !isSilence(failure);
            if (isRefusal(failure)) {
                refusal = failure;
                refusing = asked;
            } else if (asked.equals(refusing)) {
                refusal = null; // it no longer leads
            }
            // A leader whose machine is lost may use up the time alone, while the others could answer.
            boolean triedAll = tries >= masters.size();
            if (triedAll && System.nanoTime() - start > (answered ? ELECTION_FACTOR : 1) * timeout.toNanos()) {
                throw refusal != null ? refusal : noCluster(failure, answered);
            }
            if (Thread.currentThread().isInterrupted()) { // otherwise parkNanos would return at once
                throw interrupted(failure);
            }
            LockSupport.parkNanos(PAUSE);
        }
    }

    private static RondoException interrupted(Exception cause) {
        return new RondoException(ErrorKind.RETRYABLE, "interrupted", "The calling thread was interrupted.", cause);
    }

    private static RondoException known(Throwable cause) {
        return cause instanceof RondoException known
                ? known
                : new RondoException(ErrorKind.INTERNAL, "internal", String.valueOf(cause), cause);
    }

    private static boolean isSilence(RondoException failure) {
        return failure.is(ErrorCode.UNREACHABLE) || failure.is(ErrorCode.DEADLINE_EXCEEDED);
    }

    /** Whether a master has answered with another reason than that it does not lead. */
    private static boolean isRefusal(RondoException failure) {
        return !isSilence(failure)
                && !failure.is(ErrorCode.NOT_LEADER)
                && !failure.is(ErrorCode.SUSPENDED)
                && !failure.is(ErrorCode.HANDSHAKE_FAILED)
                && !failure.is(ErrorCode.NO_SUCH_METHOD);
    }

    private RondoException noCluster(RondoException last, boolean answered) {
        return new RondoException(
                ErrorKind.RETRYABLE,
                ErrorCode.NO_CLUSTER,
                last.is(ErrorCode.HANDSHAKE_FAILED) ? last.getMessage() : givenUp(answered),
                last);
    }

    private String givenUp(boolean answered) {
        return answered
                ? "The cluster at " + masters + " has no leading jobmaster. Is its ZooKeeper running?"
                : "No cluster answers at " + masters + ". Check the address, or start one with bin/minicluster.";
    }

    /** The leader if it is known, or else the next master that is not frozen, which would cost a whole call's time. */
    private Address target() {
        Optional<Address> known = leader.address();
        if (known.isPresent() || masters.size() == 1) {
            return known.orElse(masters.get(0));
        }
        List<Address> inTurn = new ArrayList<>(masters);
        Collections.rotate(inTurn, -next.getAndIncrement());
        CompletableFuture<Address> awake = FirstAnswer.of(
                inTurn,
                master -> network.client(master)
                        .call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), PROBE)
                        .thenApply(view -> master));
        try {
            return awake.get();
        } catch (ExecutionException e) {
            return inTurn.get(0); // the call tells why it fails
        } catch (InterruptedException e) {
            awake.cancel(false);
            Thread.currentThread().interrupt();
            throw interrupted(e);
        }
    }
}
