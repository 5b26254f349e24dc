package io.rondo.dfs.namespace.core;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.Manifest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.NamespaceRequest.Switch;
import io.rondo.dfs.protocol.UserIdentity;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Random requests to a namespace leader. Some make sense after earlier replies ({@link #learn}), some are repeated, and
 * some are malformed, with missing parts, odd paths, and numbers and lists out of range.
 */
final class RandomRequests {
    private static final int MAX_KNOWN = 200;
    private static final String[] ODD_PATHS = {
        "",
        "/",
        "//",
        "a",
        "/a/",
        "//a//b/",
        "/a/../b",
        "/.",
        "/..",
        "/.rondo",
        "/.rondo/trash",
        "/.rondo//jobs/x",
        "/a/.snapshot/s0",
        "/a/.snapshot",
        "/.snapshot",
        "/a/b/a/b/a/b",
        "/ü/ß \n",
        "/" + "x".repeat(1_500),
        "/y".repeat(1_200),
        "/a".repeat(300)
    };

    private final List<PathStatus> files = new ArrayList<>();
    private final List<Integer> chunks = new ArrayList<>();
    private final List<String> paths = new ArrayList<>(List.of("/", "/a"));
    /** For each reserved job, the outputs without a vote. */
    private final Map<String, List<String>> jobs = new TreeMap<>();

    private final List<NamespaceRequest> sent = new ArrayList<>();
    /** Whether the store is in safe mode. */
    private boolean locked;

    private long counter;
    private long ordered;

    NamespaceRequest next(Random random) {
        if (!sent.isEmpty() && random.nextInt(8) == 0) {
            return sent.get(random.nextInt(sent.size()));
        }
        NamespaceRequest request =
                locked && random.nextInt(3) == 0 ? new NamespaceRequest.SafeMode(Switch.OFF) : sensible(random);
        if (random.nextInt(6) == 0) {
            request = (NamespaceRequest) malformed((Record) request, random);
        }
        if (random.nextInt(12) == 0) {
            request = new NamespaceRequest.AsUser(
                    new UserIdentity(
                            random.nextBoolean() ? "ann" : "bob", random.nextBoolean() ? List.of() : List.of("staff")),
                    request);
            if (random.nextInt(4) == 0) {
                request = new NamespaceRequest.AsJob("j" + random.nextInt(10), (NamespaceRequest.AsUser) request);
            }
        }
        keep(sent, request, random);
        return request;
    }

    private static <T> void keep(List<T> list, T value, Random random) {
        if (list.size() < MAX_KNOWN) {
            list.add(value);
        } else {
            list.set(random.nextInt(list.size()), value);
        }
    }

    /** Remembers names and numbers of a reply for later requests. */
    void learn(Object reply) {
        locked = reply instanceof RondoException refused && refused.code().equals("safe-mode");
        if (reply instanceof NamespaceReply.File file) {
            learn(file);
        } else if (reply instanceof NamespaceReply.Listing listing) {
            listing.entries().forEach(this::learn);
        } else if (reply instanceof NamespaceReply.Orders orders) {
            orders.orders().forEach(deleteOrder -> ordered = Math.max(ordered, deleteOrder.number()));
        }
    }

    private void learn(NamespaceReply.File file) {
        Random random = new Random(counter++);
        keep(paths, file.status().path(), random);
        if (!file.status().directory()) {
            int at = files.size() < MAX_KNOWN ? files.size() : random.nextInt(MAX_KNOWN);
            if (at == files.size()) {
                files.add(file.status());
                chunks.add(file.chunks().size());
            } else {
                files.set(at, file.status());
                chunks.set(at, file.chunks().size());
            }
        }
    }

    private String path(Random random) {
        int kind = random.nextInt(20);
        if (kind == 0) {
            return ODD_PATHS[random.nextInt(ODD_PATHS.length)];
        }
        String known = paths.get(random.nextInt(paths.size()));
        if (kind < 9) {
            return known;
        }
        String above = kind < 13 ? known : "/" + (char) ('a' + random.nextInt(3));
        return above + (kind % 5 == 0 ? "//" : "/") + (char) ('a' + random.nextInt(4));
    }

    private String request(Random random) {
        return "r" + (random.nextInt(30) == 0 ? random.nextInt(50) : counter++);
    }

    private static String job(Random random) {
        return "j" + random.nextInt(12);
    }

    private static String name(Random random) {
        return "s" + random.nextInt(4);
    }

    private ChunkRef chunk(String writerId, int index, Random random) {
        return new ChunkRef(
                new ChunkId(writerId, index, counter++, random.nextInt(100)),
                1 + random.nextInt(1_000),
                random.nextInt());
    }

    private List<ChunkRef> someChunks(String writerId, int from, Random random) {
        List<ChunkRef> some = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            some.add(chunk(writerId, from + some.size(), random));
        }
        return some;
    }

    private NamespaceRequest sensible(Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> reading(random);
            case 1, 2 -> writing(random);
            case 3 -> changing(random);
            case 4 -> committing(random);
            default -> managing(random);
        };
    }

    private NamespaceRequest reading(Random random) {
        return switch (random.nextInt(11)) {
            case 0 -> new NamespaceRequest.Stat(path(random));
            case 1, 2 ->
                new NamespaceRequest.ListDirectory(path(random), random.nextBoolean() ? "" : "b", random.nextBoolean());
            case 3 -> new NamespaceRequest.Open(path(random));
            case 4 -> new NamespaceRequest.OpenInode(random.nextInt(100), random.nextBoolean() ? "" : "f1");
            case 5 -> new NamespaceRequest.IsBeingWritten(path(random));
            case 6 -> new NamespaceRequest.CheckAccess(path(random), random.nextInt(8));
            case 7 -> new NamespaceRequest.Summarize(path(random));
            case 8 -> new NamespaceRequest.ListSnapshots(random.nextInt(3));
            case 9 -> new NamespaceRequest.GetTable(random.nextInt(20));
            default ->
                List.of(
                                new NamespaceRequest.GetTrashInterval(),
                                new NamespaceRequest.GetTokenKeys(),
                                new NamespaceRequest.GetWriteToken("i" + random.nextInt(100)))
                        .get(random.nextInt(3));
        };
    }

    private NamespaceRequest writing(Random random) {
        int kind = random.nextInt(10);
        if (kind < 3 || files.isEmpty()) {
            return new NamespaceRequest.Create(
                    request(random), path(random), random.nextBoolean(), "ann", 1 + random.nextInt(3), 64, 0644);
        }
        int at = random.nextInt(files.size());
        PathStatus file = files.get(at);
        int from = chunks.get(at);
        if (kind < 5) {
            List<ChunkRef> more = someChunks("i" + file.inode(), from, random);
            chunks.set(at, from + more.size());
            return new NamespaceRequest.AddChunks(
                    request(random), file.inode(), file.generation(), from, more, random.nextInt(3) == 0);
        }
        return switch (kind) {
            case 5 ->
                new NamespaceRequest.JoinChunks(
                        request(random),
                        file.inode(),
                        file.generation(),
                        random.nextInt(3),
                        chunk("i" + file.inode(), 1, random));
            case 6 -> new NamespaceRequest.Append(request(random), file.path());
            case 7 ->
                new NamespaceRequest.ReplaceTail(
                        request(random), file.inode(), file.generation(), random.nextInt(3), List.of());
            case 8 ->
                from % 2 == 0
                        ? new NamespaceRequest.KeepOpen(file.inode(), file.generation())
                        : new NamespaceRequest.DiscardChunks(
                                file.inode(), file.generation(), List.of(new ChunkId("i" + file.inode(), from, 1, 1)));
            default -> new NamespaceRequest.FenceWriter(file.path(), request(random));
        };
    }

    private NamespaceRequest changing(Random random) {
        return switch (random.nextInt(13)) {
            case 0, 1 -> new NamespaceRequest.MakeDirectories(path(random), "ann", 0755, request(random));
            case 2, 3 -> new NamespaceRequest.Rename(request(random), path(random), path(random));
            case 4 -> new NamespaceRequest.Replace(request(random), path(random), path(random));
            case 5 -> new NamespaceRequest.Delete(request(random), path(random), random.nextBoolean());
            case 6 ->
                new NamespaceRequest.SetAttributes(
                        path(random), random.nextInt(01000), "bob", "", -1, random.nextInt(9), request(random));
            case 7 -> new NamespaceRequest.Concat(request(random), path(random), List.of(path(random), path(random)));
            case 8 -> new NamespaceRequest.SetQuota(path(random), random.nextInt(100), -1, request(random));
            case 9 -> new NamespaceRequest.TakeSnapshot(request(random), path(random), name(random));
            case 10 -> new NamespaceRequest.RenameSnapshot(request(random), path(random), name(random), name(random));
            case 11 -> new NamespaceRequest.Export(request(random), name(random));
            default -> new NamespaceRequest.DropSnapshot(request(random), path(random), name(random));
        };
    }

    private NamespaceRequest committing(Random random) {
        String job = jobs.isEmpty() || random.nextInt(3) == 0
                ? "j" + random.nextInt(40)
                : List.copyOf(jobs.keySet()).get(random.nextInt(jobs.size()));
        List<String> voting = jobs.get(job);
        if (voting == null) {
            List<NamespaceRequest.Target> outputs = new ArrayList<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                int mode = random.nextInt(5);
                Kept kept = mode < 3 ? Kept.NONE : mode == 3 ? Kept.ALL : Kept.OTHER_PARTITIONS;
                outputs.add(new NamespaceRequest.Target(output(job, i), mode < 2, kept));
            }
            jobs.put(
                    job,
                    new ArrayList<>(
                            outputs.stream().map(NamespaceRequest.Target::path).toList()));
            return new NamespaceRequest.Reserve(job, outputs, "ann");
        }
        if (!voting.isEmpty()) {
            String output = voting.remove(0);
            return new NamespaceRequest.Prepare(job, output, List.of(chunk("t" + job, 9, random)), 3, 30);
        }
        if (random.nextInt(3) > 0) {
            return new NamespaceRequest.Publish(job, new Guard(List.of()));
        }
        jobs.remove(job);
        return new NamespaceRequest.Finish(job);
    }

    /** Some outputs are below those of other jobs. */
    private static String output(String job, int number) {
        return switch (job.charAt(job.length() - 1) % 4) {
            case 0 -> "/out/" + number;
            case 1 -> "/out/" + number + "/" + job;
            case 2 -> "/a/" + "b/".repeat(number);
            default -> "/" + job + "-" + number;
        };
    }

    private NamespaceRequest managing(Random random) {
        String node = "n" + random.nextInt(3);
        return switch (random.nextInt(14)) {
            case 0, 1, 2, 3 ->
                new NamespaceRequest.NodeReport(
                        new NodeInfo(node, node + ":1", node + ":2", node, "rack", 1),
                        "c",
                        false,
                        random.nextBoolean() ? ordered : random.nextInt((int) ordered + 1),
                        random.nextInt(10),
                        random.nextInt(4) == 0 ? List.of(random.nextInt(100)) : List.of(),
                        new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, ""),
                        0);
            case 4 -> new NamespaceRequest.DescribeRing();
            case 5 -> // a new slot table takes as long as a hundred other requests
                random.nextInt(8) == 0
                        ? new NamespaceRequest.SetWeight(node, random.nextInt(4) - 1)
                        : new NamespaceRequest.GetTable(random.nextInt(20));
            case 6 ->
                random.nextInt(16) == 0
                        ? new NamespaceRequest.SetReplication(random.nextInt(4))
                        : new NamespaceRequest.ForgetNode(node);
            case 7 ->
                new NamespaceRequest.FindLiveChunks(
                        List.of("i" + random.nextInt(60), "t" + job(random), "skeeper-1"), List.of());
            case 8 ->
                new NamespaceRequest.FenceIdleWriters(
                        List.of("i" + random.nextInt(60), "t" + job(random)),
                        random.nextInt(3),
                        random.nextBoolean()
                                ? List.of()
                                : List.of(chunk("i" + random.nextInt(60), 0, random)
                                        .id()));
            case 9 ->
                new NamespaceRequest.DeleteOrphans(List.of(
                        chunk("i" + random.nextInt(60), 0, random).id(),
                        chunk("t" + job(random), 0, random).id()));
            case 10 ->
                new NamespaceRequest.DiscardSnapshot(List.of(chunk(random.nextBoolean() ? "skeeper-1" : "i2", 0, random)
                        .id()));
            case 11 -> new NamespaceRequest.SafeMode(random.nextInt(5) == 0 ? Switch.ON : Switch.OFF);
            case 12 -> new NamespaceRequest.ListSkipped();
            default -> new NamespaceRequest.RemoveSkipped(random.nextInt(3));
        };
    }

    /** Returns a copy in which one part is changed, perhaps to an invalid value. */
    private static Record malformed(Record whole, Random random) {
        RecordComponent[] parts = whole.getClass().getRecordComponents();
        if (parts.length == 0) {
            return whole;
        }
        try {
            Object[] values = new Object[parts.length];
            Class<?>[] types = new Class<?>[parts.length];
            for (int i = 0; i < parts.length; i++) {
                types[i] = parts[i].getType();
                values[i] = parts[i].getAccessor().invoke(whole);
            }
            int at = random.nextInt(parts.length);
            values[at] = malformed(values[at], types[at], random);
            Constructor<?> constructor = whole.getClass().getDeclaredConstructor(types);
            return (Record) constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            return whole; // the constructor refused the values, as it would when decoding
        }
    }

    private static Object malformed(Object value, Class<?> type, Random random) {
        if (type == long.class) {
            return new long[] {-1, 0, 1, Long.MAX_VALUE, Long.MIN_VALUE, 1L << 40}[random.nextInt(6)];
        } else if (type == int.class) {
            return new int[] {-1, 0, 1, Integer.MAX_VALUE, Integer.MIN_VALUE, 5_000}[random.nextInt(6)];
        } else if (type == double.class) {
            return new double[] {Double.NaN, -1, Double.POSITIVE_INFINITY, 1e300, 0.5}[random.nextInt(5)];
        } else if (type == boolean.class) {
            return !(boolean) value;
        } else if (random.nextInt(4) == 0) {
            return null;
        } else if (type == String.class) {
            return ODD_PATHS[random.nextInt(ODD_PATHS.length)];
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            return malformed(list, random);
        }
        return value instanceof Record part ? malformed(part, random) : value;
    }

    private static List<?> malformed(List<?> list, Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> List.of();
            case 1 -> Collections.nCopies(1 + random.nextInt(2_000), list.get(0));
            default -> {
                List<Object> changed = new ArrayList<>(list);
                if (changed.get(0) instanceof Record first) {
                    changed.set(0, malformed(first, random));
                }
                yield changed;
            }
        };
    }

    /** The manifest that a namespace leader asks for, of a job whose files have odd names. */
    static List<NamespaceCommand> answers(NamespaceEffect effect) {
        NamespaceEffect.ReadManifest read = (NamespaceEffect.ReadManifest) effect;
        String writerId =
                read.manifest().isEmpty() ? "tj" : read.manifest().get(0).id().writerId();
        List<SealedFile> files = Arrays.stream(new String[] {"f0", "f1", "d/f", "d/f", "d", "", "..", "/x/"})
                .map(name -> new SealedFile(
                        name,
                        5,
                        7,
                        List.of(new ChunkRef(new ChunkId(writerId, name.length(), name.hashCode(), 1), 5, 7))))
                .toList();
        List<byte[]> parts = ManifestParts.of(Manifest.WIRE.encode(new Manifest(files)));
        List<NamespaceCommand> commands = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            commands.add(new NamespaceCommand.ManifestRead(
                    read.directory(), read.manifest(), i, parts.size(), parts.get(i)));
        }
        return commands;
    }

    /** The request without those that say in whose name it is made; null if it is missing. */
    static NamespaceRequest innermost(NamespaceRequest request) {
        if (request instanceof NamespaceRequest.AsJob job) {
            return innermost(job.submitter());
        }
        return request instanceof NamespaceRequest.AsUser as ? innermost(as.request()) : request;
    }
}
