package io.rondo.dfs.namespace.core;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Guard.Condition;
import io.rondo.coordination.Role;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Refuses requests in which a part is missing or out of range. Clients of the engine send none, but a request's content
 * gets into the journal, and would stay in the namespace and cause errors there.
 */
final class RequestCheck {
    /** More bytes than any file has. */
    static final long MAX_BYTES = 1L << 50;

    /**
     * A guard goes to ZooKeeper together with an entry of the journal. If ZooKeeper rejected it, the leader's term
     * would end.
     */
    private static final int MAX_CONDITIONS = 10;

    private static final int MAX_CELL_BYTES = 1_000;
    private static final Pattern CELL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9./_-]{0,199}");

    private static final double MAX_WEIGHT = 1_000_000;
    private static final int MAX_REPLICATION = 512;
    /** Maximum length of components with these names, which must not be empty. */
    private static final Map<String, Integer> NAMES = Map.of("request", 200, "transaction", 200, "user", 255);

    private static final Map<String, Integer> TEXTS = Map.of("owner", 255, "group", 255, "cluster", 255);

    /** The components that can be missing. */
    private static final ClassValue<List<Part>> PARTS = new ClassValue<>() {
        @Override
        protected List<Part> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents())
                    .filter(component -> !component.getType().isPrimitive())
                    .map(Part::of)
                    .toList();
        }
    };

    private RequestCheck() {}

    private record Part(String name, Method accessor) {
        static Part of(RecordComponent component) {
            component.getAccessor().setAccessible(true);
            return new Part(component.getName(), component.getAccessor());
        }

        Object of(Record whole) {
            try {
                return accessor.invoke(whole);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(whole.getClass() + " cannot be read", e);
            }
        }
    }

    static void require(NamespaceRequest request) {
        require((Record) request);
    }

    private static void require(Record whole) {
        for (Part part : PARTS.get(whole.getClass())) {
            require(whole, part.name(), part.of(whole));
        }
        if (whole instanceof ChunkRef chunk) {
            require(chunk.length() >= 0 && chunk.length() <= MAX_BYTES, whole, "length");
        } else if (whole instanceof ChunkId chunk) {
            require(chunk.isValid(), whole, "writerId, index or slot");
        } else if (whole instanceof NamespaceRequest.AddChunks add) {
            requireOwn(add.chunks(), add.inode(), whole, "chunks");
        } else if (whole instanceof NamespaceRequest.DiscardChunks discard) {
            String own = FileInode.writerId(discard.inode());
            require(discard.chunks().stream().allMatch(chunk -> chunk.writerId().equals(own)), whole, "chunks");
        } else if (whole instanceof NamespaceRequest.ReplaceTail replace) {
            requireOwn(replace.tail(), replace.inode(), whole, "tail");
        } else if (whole instanceof NamespaceRequest.JoinChunks join) {
            requireOwn(List.of(join.joined()), join.inode(), whole, "joined");
            require(join.joined().length() <= ChunkRef.MAX_LENGTH, whole, "joined");
        } else if (whole instanceof NamespaceRequest.AsUser as
                && as.request() instanceof NamespaceRequest.AddChunks add) {
            // Invented lengths would bring the totals of the root to their limit, and so stop all writers.
            require(add.chunks().stream().allMatch(chunk -> chunk.length() <= ChunkRef.MAX_LENGTH), add, "chunks");
        } else if (whole instanceof NodeInfo node) {
            require(node.weight() >= 0 && node.weight() <= MAX_WEIGHT, whole, "weight");
        } else if (whole instanceof NamespaceRequest.NodeReport report) {
            require(report.failed() >= 0 && report.failed() <= 1, whole, "failed");
            require(report.replication() >= 0 && report.replication() <= MAX_REPLICATION, whole, "replication");
        } else if (whole instanceof NamespaceRequest.SetReplication set) {
            require(set.replication() >= 1 && set.replication() <= MAX_REPLICATION, whole, "replication");
        } else if (whole instanceof NamespaceRequest.Reserve reserve) {
            require(reserve.outputs().size() <= NamespaceRequest.Reserve.MAX_OUTPUTS, whole, "outputs");
        } else if (whole instanceof NamespaceRequest.Prepare prepare) {
            require(prepare.files() >= 0, whole, "files");
            require(prepare.directories() >= 0, whole, "directories");
            require(prepare.bytes() >= 0 && prepare.bytes() <= MAX_BYTES, whole, "bytes");
        } else if (whole instanceof Guard guard) {
            require(guard.conditions().size() <= MAX_CONDITIONS, whole, "conditions");
        } else if (whole instanceof Condition.EpochIs epoch) {
            require(Arrays.stream(Role.values()).anyMatch(role -> role.label().equals(epoch.role())), whole, "role");
            require(epoch.epoch() >= 0 && epoch.epoch() <= Integer.MAX_VALUE, whole, "epoch");
        } else if (whole instanceof Condition.WriteOnce once) {
            require(CELL.matcher(once.cell()).matches(), whole, "cell");
            require(once.value().length <= MAX_CELL_BYTES, whole, "value");
        }
    }

    /**
     * A writer writes chunks under its file's name only. With others' chunks in a file of their own, users could read
     * and delete these.
     */
    private static void requireOwn(List<ChunkRef> chunks, long inode, Record whole, String name) {
        String own = FileInode.writerId(inode);
        require(chunks.stream().allMatch(chunk -> chunk.id().writerId().equals(own)), whole, name);
    }

    private static void require(Record whole, String name, Object value) {
        // Systems other than Linux report no load, and not every node keeps a copy.
        boolean optional =
                whole instanceof NamespaceRequest.NodeHealth && (name.equals("load") || name.equals("copyLagMillis"));
        require(value != null || optional, whole, name);
        if (value instanceof Record part) {
            require(part);
        } else if (value instanceof List<?> list) {
            list.forEach(element -> require(whole, name, element));
        } else if (value instanceof String text) {
            boolean named = NAMES.containsKey(name);
            int most = named ? NAMES.get(name) : TEXTS.getOrDefault(name, Integer.MAX_VALUE);
            require(text.length() <= most && !(named && text.isEmpty()), whole, name);
        }
    }

    private static void require(boolean good, Record whole, String name) {
        if (!good) {
            throw RondoException.user(
                    "bad-request",
                    "The request's " + whole.getClass().getSimpleName() + "." + name
                            + " is missing or out of range. Check that client and cluster have the same version.");
        }
    }
}
