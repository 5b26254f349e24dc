package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.minicluster.NamespaceOperations.Add;
import io.rondo.minicluster.NamespaceOperations.Look;
import io.rondo.minicluster.NamespaceOperations.Make;
import io.rondo.minicluster.NamespaceOperations.Mkdir;
import io.rondo.minicluster.NamespaceOperations.Model;
import io.rondo.minicluster.NamespaceOperations.Move;
import io.rondo.minicluster.NamespaceOperations.Names;
import io.rondo.minicluster.NamespaceOperations.Operation;
import io.rondo.minicluster.NamespaceOperations.Remove;
import io.rondo.minicluster.NamespaceOperations.Reopen;
import io.rondo.testing.linear.History;
import io.rondo.testing.linear.Linearizability;
import io.rondo.testing.linear.Linearizability.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Concurrent clients that change the same few paths at random, with a history of their calls and replies. A call
 * without a reply in time has an unknown outcome: it may have been executed, may be executed later, or never.
 */
final class NamespaceClients implements AutoCloseable {
    private static final int PARTS = 3;
    private static final int CLIENTS_A_PART = 3;
    private static final long STEPS = 20_000_000;
    private static final long PAUSE_NANOS = 1_000_000;

    private final History<Operation, String> history = new History<>(System::nanoTime);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean over;

    /** @param namespaceLeaders returns a new client of the namespace leader for each thread */
    NamespaceClients(long seed, Supplier<NamespaceClient> namespaceLeaders) {
        for (int i = 0; i < PARTS * CLIENTS_A_PART; i++) {
            Client client = new Client(i, "/p" + i % PARTS, namespaceLeaders.get(), new Random(seed + i));
            Thread thread = new Thread(client::run, "client-" + i);
            threads.add(thread);
            thread.start();
        }
    }

    private final class Client {
        private final int number;
        private final String part;
        private final NamespaceClient namespace;
        private final Random random;
        /** The last file that this client opened. */
        private PathStatus file;

        private int chunks;

        Client(int number, String part, NamespaceClient namespace, Random random) {
            this.number = number;
            this.part = part;
            this.namespace = namespace;
            this.random = random;
        }

        void run() {
            try {
                while (!over) {
                    Operation operation = operation();
                    history.record(number, operation, () -> answer(operation));
                    LockSupport.parkNanos(random.nextInt(4) * PAUSE_NANOS);
                }
            } catch (RuntimeException | Error e) {
                failure.compareAndSet(null, e);
            }
        }

        private String path() {
            String top = part + "/" + (char) ('a' + random.nextInt(3));
            return random.nextInt(3) == 0 ? top + "/" + (char) ('x' + random.nextInt(2)) : top;
        }

        private Operation operation() {
            if (file != null && random.nextInt(4) == 0) {
                return new Add(part, file.inode(), (int) file.generation(), chunks, random.nextLong());
            }
            return switch (random.nextInt(9)) {
                case 0, 1 -> new Make(part, path());
                case 2 -> new Mkdir(part, path());
                case 3 -> new Remove(part, path());
                case 4 -> new Move(part, path(), path());
                case 5 -> new Names(part, random.nextBoolean() ? part : path());
                case 6, 7 -> new Look(part, path());
                default -> new Reopen(part, path());
            };
        }

        private Optional<String> answer(Operation operation) {
            try {
                return Optional.of(call(operation));
            } catch (RondoException e) {
                if (e.kind() == ErrorKind.USER) {
                    return Optional.of(e.code());
                }
                if (e.kind() == ErrorKind.RETRYABLE) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        private String call(Operation operation) {
            String request = UUID.randomUUID().toString();
            if (operation instanceof Make make) {
                NamespaceRequest create = new NamespaceRequest.Create(request, make.path(), false, "me", 1, 1 << 20);
                file = ((NamespaceReply.File) namespace.call(create)).status();
                chunks = 0;
                return "made " + file.inode();
            }
            if (operation instanceof Mkdir mkdir) {
                namespace.call(new NamespaceRequest.MakeDirectories(request, mkdir.path(), "me"));
                return "ok";
            }
            if (operation instanceof Remove remove) {
                NamespaceReply done = namespace.call(new NamespaceRequest.Delete(request, remove.path(), true));
                return ((NamespaceReply.Done) done).changed() ? "removed" : "nothing";
            }
            if (operation instanceof Move move) {
                namespace.call(new NamespaceRequest.Rename(request, move.from(), move.to()));
                return "ok";
            }
            if (operation instanceof Names names) {
                NamespaceReply.Listing listing = (NamespaceReply.Listing)
                        namespace.call(new NamespaceRequest.ListDirectory(names.path(), "", false));
                return listing.entries().stream()
                        .map(entry -> entry.status().path())
                        .map(path -> path.substring(path.lastIndexOf('/') + 1))
                        .toList()
                        .toString();
            }
            if (operation instanceof Look look) {
                return looked(look.path());
            }
            if (operation instanceof Reopen reopen) {
                NamespaceReply.File opened =
                        (NamespaceReply.File) namespace.call(new NamespaceRequest.Append(request, reopen.path()));
                file = opened.status();
                chunks = opened.chunks().size();
                return shown(opened);
            }
            Add add = (Add) operation;
            ChunkRef chunk = new ChunkRef(new ChunkId("i" + add.inode(), add.from(), add.nonce(), 1), 1, 1);
            namespace.call(new NamespaceRequest.AddChunks(
                    request, add.inode(), add.generation(), add.from(), List.of(chunk), false));
            chunks = add.from() + 1;
            return "ok";
        }

        private String looked(String path) {
            Optional<PathStatus> status =
                    ((NamespaceReply.Status) namespace.call(new NamespaceRequest.Stat(path))).status();
            // Each chunk has one byte.
            return status.map(found -> found.directory()
                            ? "directory"
                            : "file " + found.inode() + " " + found.generation() + " " + found.length())
                    .orElse("nothing");
        }

        private static String shown(NamespaceReply.File opened) {
            PathStatus status = opened.status();
            return "file " + status.inode() + " " + status.generation() + " "
                    + opened.chunks().size();
        }
    }

    @Override
    public void close() {
        over = true;
    }

    /** Stops the clients. Fails if no sequential order explains the replies. Returns a summary. */
    String requireLinearizable(long seed) throws InterruptedException {
        close();
        for (Thread thread : threads) {
            thread.join();
        }
        if (failure.get() != null) {
            throw new AssertionError("a client failed, seed " + seed, failure.get());
        }
        Map<String, List<io.rondo.testing.linear.RecordedOperation<Operation, String>>> parts =
                history.by(Operation::part);
        parts.forEach((part, operations) -> {
            Linearizability.Result verdict = Linearizability.check(new Model(), operations, STEPS);
            assertEquals(
                    Outcome.LINEARIZABLE,
                    verdict.outcome(),
                    () -> part + ", seed " + seed + ": " + verdict.explanation());
        });
        long unknown = history.operations().stream()
                .filter(operation -> operation.answer().isEmpty())
                .count();
        return history.operations().size() + " operations in " + parts.size() + " parts of the tree, " + unknown
                + " of unknown outcome";
    }
}
