package io.rondo.dfs.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.ClientSessions;
import io.rondo.base.rpc.FirstAnswer;
import io.rondo.base.rpc.KnownLeader;
import io.rondo.base.rpc.LeaderLog;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.time.Backoff;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.protocol.ChangingRequests;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Calls the namespace leader. Finds it, and retries for the given timeout while there is none. */
public final class NamespaceClient {
    private static final LeaderLog LOG = new LeaderLog("The store's namespace leader");
    private static final Wire<NamespaceReply> REPLY = Wire.of(NamespaceReply.class);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
    private static final Backoff PAUSES = Backoff.doubling(Duration.ofMillis(20), Duration.ofMillis(500));

    private final Supplier<List<Address>> seeds;
    private final RpcNetwork network;
    private final Duration timeout;
    private final UserIdentity user;
    private final KnownLeader leader = new KnownLeader();

    /** Null before the first reply. Unlike {@link #leader}, it outlasts another thread's temporary failure. */
    private volatile Address lastAnswered;

    private final ClientSessions sessions = new ClientSessions();
    private final ChunkTokenCache tokens = new ChunkTokenCache();

    /** Completes when the pauses between tries should end. */
    private final AtomicReference<CompletableFuture<Void>> news = new AtomicReference<>(new CompletableFuture<>());

    /** Calls as the user of this process. */
    public NamespaceClient(List<Address> seeds, RpcNetwork network, Duration timeout) {
        this(always(seeds), network, timeout, UserIdentity.ofProcess());
    }

    /**
     * @param seeds any jobmasters or storage nodes of the cluster; read again whenever no leader is known
     * @param user the user that a client acts for; ignored for the engine's own roles, which may do everything
     */
    public NamespaceClient(Supplier<List<Address>> seeds, RpcNetwork network, Duration timeout, UserIdentity user) {
        this.user = user;
        this.seeds = seeds;
        this.network = network;
        this.timeout = timeout;
    }

    /** Whether storage nodes ask this client for chunk tokens. */
    boolean needsTokens() {
        return network.principal().filter(own -> own.role().actsForPeople()).isPresent();
    }

    ChunkTokenCache tokens() {
        return tokens;
    }

    static Supplier<List<Address>> always(List<Address> seeds) {
        List<Address> same = List.copyOf(seeds);
        return () -> same;
    }

    /**
     * Returns the namespace leader's reply, or throws its refusal. Retries temporary failures until the timeout. A
     * change takes effect at most once; after a RETRYABLE failure it is not known whether it does.
     */
    public NamespaceReply call(NamespaceRequest request) {
        return call(request, CALL_TIMEOUT);
    }

    /**
     * Like {@link #call(NamespaceRequest)}, for requests that take long: {@code answerTimeout} is the limit for one
     * try.
     */
    public NamespaceReply call(NamespaceRequest request, Duration answerTimeout) {
        try (ClientSessions.Change change = ChangingRequests.contains(request) ? sessions.begin() : null) {
            return callLeader(new NamespaceRequest.AsUser(user, request), change, answerTimeout);
        }
    }

    /**
     * Makes up to {@link NamespaceProtocol#MAX_CALLS} requests that do not depend on each other, usually in one call. Each
     * takes effect at most once. Returns their replies, of which that of a refused request is empty. Throws like {@link
     * #call(NamespaceRequest)} after a RETRYABLE failure.
     */
    List<Optional<NamespaceReply>> callAll(List<? extends NamespaceRequest> requests) {
        return callAll(requests, open -> {
            while (!open.isEmpty()) {
                tryTogether(open);
                if (!open.isEmpty()) {
                    open.remove(0).callAlone(); // finds the leader, and gets the session its ticket
                }
            }
        });
    }

    /** Like {@link #callAll(List)}, with one try. The reply of a request that has not succeeded in it is empty. */
    List<Optional<NamespaceReply>> tryAll(List<? extends NamespaceRequest> requests) {
        return callAll(requests, this::tryTogether);
    }

    private List<Optional<NamespaceReply>> callAll(
            List<? extends NamespaceRequest> requests, Consumer<List<OneOfSeveral>> calling) {
        List<OneOfSeveral> all = requests.stream().map(OneOfSeveral::new).toList();
        try {
            calling.accept(new ArrayList<>(all));
            return all.stream().map(one -> Optional.ofNullable(one.reply)).toList();
        } finally {
            all.stream().filter(one -> one.change != null).forEach(one -> one.change.close());
        }
    }

    /** Removes the requests that get a reply or a refusal. */
    private void tryTogether(List<OneOfSeveral> open) {
        Optional<Address> leading = leader.address();
        if (leading.isEmpty() || open.isEmpty()) {
            return;
        }
        NamespaceProtocol.Calls calls = new NamespaceProtocol.Calls(
                open.stream().map(OneOfSeveral::asCall).toList());
        Iterator<NamespaceProtocol.Answer> answers;
        try {
            answers = network.client(leading.get())
                    .await(NamespaceProtocol.CALL_SEVERAL, calls, CALL_TIMEOUT)
                    .answers()
                    .iterator();
        } catch (RondoException e) {
            LOG.failed(leading.get(), e);
            return;
        }
        List<OneOfSeveral> sent = List.copyOf(open);
        open.clear();
        for (OneOfSeveral one : sent) {
            NamespaceProtocol.Answer answer = answers.next();
            if (answer.reply() != null) {
                one.reply = tokens.take(REPLY.decode(answer.reply()));
            } else if (!answer.refused()) {
                open.add(one);
            }
        }
    }

    private final class OneOfSeveral {
        private final NamespaceRequest own;
        /** Null if the request changes nothing. */
        private final ClientSessions.Change change;
        /** Null unless it has succeeded. */
        private NamespaceReply reply;

        OneOfSeveral(NamespaceRequest request) {
            this.own = new NamespaceRequest.AsUser(user, request);
            this.change = ChangingRequests.contains(request) ? sessions.begin() : null;
        }

        NamespaceProtocol.Call asCall() {
            return new NamespaceProtocol.Call(own, change == null ? null : NamespaceProtocol.Stamp.of(change.stamp()));
        }

        void callAlone() {
            try {
                reply = callLeader(own, change, CALL_TIMEOUT);
            } catch (RondoException e) {
                if (e.kind() == ErrorKind.RETRYABLE) {
                    throw e;
                }
            }
        }
    }

    /** @param change null if the request changes nothing */
    private NamespaceReply callLeader(NamespaceRequest own, ClientSessions.Change change, Duration answerTimeout) {
        return callLeader(node -> change == null
                ? node.await(NamespaceProtocol.CALL, own, answerTimeout)
                : change.await(stamp -> node.await(NamespaceProtocol.CALL, own, answerTimeout, stamp)));
    }

    private NamespaceReply callLeader(Function<RpcClient, NamespaceReply> call) {
        long end = System.nanoTime() + timeout.toNanos();
        RondoException failure = null;
        RondoException unreadable = null;
        for (int tries = 1; ; tries++) {
            CompletableFuture<Void> wakeUp = news.get();
            for (Address candidate : candidates()) {
                try {
                    NamespaceReply reply = call.apply(network.client(candidate));
                    leader.answered(candidate);
                    lastAnswered = candidate;
                    LOG.answered(candidate);
                    return tokens.take(reply);
                } catch (RondoException e) {
                    failure = e;
                    LOG.failed(candidate, e);
                    boolean temporary = failure.kind() == ErrorKind.RETRYABLE || failure.is(ErrorCode.NO_SUCH_METHOD);
                    if (!temporary || failure.is(ErrorCode.OUTCOME_UNKNOWN)) {
                        throw failure;
                    }
                    leader.failed(candidate, failure);
                    unreadable = failure.is(ErrorCode.JOURNAL_UNREADABLE) ? failure : unreadable;
                }
            }
            if (System.nanoTime() > end && unreadable != null) {
                throw unreadable;
            }
            if (System.nanoTime() > end) {
                throw new RondoException(
                        ErrorKind.RETRYABLE,
                        ErrorCode.STORE_UNREACHABLE,
                        "No namespace leader of the store answers at " + seeds.get() + ": " + failure.getMessage(),
                        failure);
            }
            pause(PAUSES.nanos(tries), wakeUp);
        }
    }

    /** An interrupt does not end the pause, and is kept. */
    private static void pause(long nanos, CompletableFuture<Void> wakeUp) {
        wakeUp.copy().completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS).join();
    }

    /** Lets the calls that wait for a leader try again at once. */
    public void retryNow() {
        news.getAndSet(new CompletableFuture<>()).complete(null);
    }

    /** Sends a change once, to the last known leader, and waits for the reply. For the cleanup after a failure, so it throws none. */
    void tryOnce(NamespaceRequest request) {
        NamespaceRequest own = new NamespaceRequest.AsUser(user, request);
        leader.address().or(() -> Optional.ofNullable(lastAnswered)).ifPresent(address -> {
            RpcClient node = network.client(address);
            try (ClientSessions.Change change = sessions.begin()) {
                change.send(stamp -> node.call(NamespaceProtocol.CALL, own, CALL_TIMEOUT, stamp))
                        .exceptionally(failure -> null)
                        .join();
            }
        });
    }

    /** Whether a master or a storage node of this cluster has the address. The address itself is not called. */
    boolean isOfCluster(Address address) {
        List<Address> known = seeds.get();
        return known.stream().anyMatch(address::isSameAs)
                || describe(known).stream()
                        .flatMap(view -> Stream.concat(view.masters().stream(), view.storage().stream()))
                        .map(Address::parse)
                        .anyMatch(address::isSameAs);
    }

    /** Empty if no seed answers. */
    private Optional<ClusterProtocol.ClusterView> describe(List<Address> known) {
        try {
            return Optional.of(FirstAnswer.of(
                            known,
                            seed -> network.client(seed)
                                    .call(ClusterProtocol.DESCRIBE, new ClusterProtocol.Describe(), CALL_TIMEOUT))
                    .join());
        } catch (CompletionException e) {
            return Optional.empty();
        }
    }

    /** The addresses to call: the last known leader, or else all addresses that a seed knows. */
    private List<Address> candidates() {
        Optional<Address> leading = leader.address();
        if (leading.isPresent()) {
            return List.of(leading.get());
        }
        Set<Address> candidates = new LinkedHashSet<>();
        List<Address> known = seeds.get();
        describe(known).ifPresent(view -> {
            if (!view.namespaceLeader().isEmpty()) {
                candidates.add(Address.parse(view.namespaceLeader()));
            }
            view.storage().forEach(address -> candidates.add(Address.parse(address)));
        });
        candidates.addAll(known); // if none has answered, calling them tells why
        return new ArrayList<>(candidates);
    }
}
