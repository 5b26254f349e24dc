package io.rondo.web;

import io.rondo.base.net.HttpReply;
import io.rondo.base.text.Json;
import io.rondo.dfs.client.DirectoryAdmin.Summary;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reading operations of the WebHDFS REST API that Hadoop's own client calls. {@code OPEN} returns the content
 * itself, without a redirect, and names its own URL to a client that asks for the redirect's target.
 */
final class WebHdfs {
    private static final String JSON = "application/json";
    private static final int MAX_LISTED = 1_000;

    /** The operations that HDFS hands to a data node. */
    private static final Set<String> REDIRECTED = Set.of("OPEN", "GETFILECHECKSUM");

    private final FileStore store;
    private final NamespaceClient namespace;

    WebHdfs(FileStore store, NamespaceClient namespace) {
        this.store = store;
        this.namespace = namespace;
    }

    /** @param url that the caller has asked for */
    HttpReply answer(String path, Map<String, String> query, String url) {
        String operation = query.getOrDefault("op", "").toUpperCase(Locale.ROOT);
        if (REDIRECTED.contains(operation) && "true".equalsIgnoreCase(query.get("noredirect"))) {
            file(path);
            return json(Json.of(Map.of("Location", url.replaceFirst("(?i)([?&]noredirect=)[^&]*", "$1false"))));
        }
        return switch (operation) {
            case "GETFILESTATUS" -> json("{\"FileStatus\":" + entry("", status(path)) + "}");
            case "LISTSTATUS" -> list(path);
            case "LISTSTATUS_BATCH" -> listAfter(path, query.getOrDefault("startafter", ""));
            case "GETFILEBLOCKLOCATIONS" -> blocks(path, query);
            case "OPEN" -> open(path, query);
            case "GETCONTENTSUMMARY" -> summary(path);
            case "GETFILECHECKSUM" -> checksum(path);
            default ->
                throw HttpError.badRequest(
                        "The operation " + operation + " is not served here. Say op=GETFILESTATUS, LISTSTATUS,"
                                + " LISTSTATUS_BATCH, OPEN, GETCONTENTSUMMARY, GETFILEBLOCKLOCATIONS or"
                                + " GETFILECHECKSUM.");
        };
    }

    static HttpReply token(String token) {
        return json(Json.of(Map.of("Token", Map.of("urlString", token))));
    }

    /** WebHDFS's form of an error. */
    static HttpReply refused(HttpError refusal) {
        return HttpReply.text(
                refusal.status(),
                JSON,
                "{\"RemoteException\":{\"exception\":" + Json.quote(refusal.exception()) + ",\"javaClassName\":"
                        + Json.quote(refusal.javaClass()) + ",\"message\":" + Json.quote(refusal.getMessage()) + "}}");
    }

    private static HttpReply json(String text) {
        return HttpReply.text(200, JSON, text);
    }

    private PathStatus status(String path) {
        return store.status(path).orElseThrow(() -> HttpError.missing("File does not exist: " + path));
    }

    private PathStatus file(String path) {
        PathStatus status = status(path);
        if (status.directory()) {
            throw HttpError.missing("Path is not a file: " + path);
        }
        return status;
    }

    private static String entry(String name, PathStatus status) {
        boolean file = !status.directory();
        return "{\"accessTime\":" + status.accessed()
                + ",\"blockSize\":" + (file ? status.chunkSize() : 0)
                + ",\"fileId\":" + status.inode()
                + ",\"group\":" + Json.quote(status.group())
                + ",\"length\":" + status.length()
                + ",\"modificationTime\":" + status.modified()
                + ",\"owner\":" + Json.quote(status.owner())
                + ",\"pathSuffix\":" + Json.quote(name)
                + ",\"permission\":\"" + Integer.toOctalString(status.mode())
                + "\",\"replication\":" + (file ? status.replication() : 0)
                + ",\"type\":\"" + (file ? "FILE" : "DIRECTORY") + "\"}";
    }

    private HttpReply list(String path) {
        boolean directory = status(path).directory();
        return json(statuses(children(path).stream(), directory));
    }

    /**
     * The next part of a listing. HDFS cuts it after as many names by default. Only the leader's next page is fetched,
     * so the number of remaining entries is a lower bound.
     */
    private HttpReply listAfter(String path, String last) {
        boolean directory = status(path).directory();
        List<PathStatus> left;
        int unseen = 0;
        if (directory
                && namespace.call(new NamespaceRequest.ListDirectory(path, last, false))
                        instanceof NamespaceReply.Listing page) {
            left = page.entries().stream()
                    .map(NamespaceReply.File::status)
                    .filter(WebHdfs::isShown)
                    .toList();
            unseen = page.more() ? 1 : 0;
        } else { // a file, or a job's output, whose manifest is read whole
            left = children(path).stream()
                    .filter(child -> name(child).compareTo(last) > 0)
                    .toList();
        }
        return json("{\"DirectoryListing\":{\"partialListing\":"
                + statuses(left.stream().limit(MAX_LISTED), directory)
                + ",\"remainingEntries\":" + (Math.max(0, left.size() - MAX_LISTED) + unseen) + "}}");
    }

    private List<PathStatus> children(String path) {
        return store.list(path).stream()
                .filter(WebHdfs::isShown)
                .sorted(Comparator.comparing(WebHdfs::name))
                .toList();
    }

    private static boolean isShown(PathStatus child) {
        return !child.path().equals(StorePath.ENGINE_DIRECTORY);
    }

    private static String statuses(Stream<PathStatus> children, boolean directory) {
        return children.map(child -> entry(directory ? name(child) : "", child))
                .collect(Collectors.joining(",", "{\"FileStatuses\":{\"FileStatus\":[", "]}}"));
    }

    private HttpReply blocks(String path, Map<String, String> query) {
        file(path);
        long start = number(query, "offset", 0);
        long length = Math.min(number(query, "length", Long.MAX_VALUE), Long.MAX_VALUE - start);
        return json(store.locate(path).stream()
                .filter(chunk -> chunk.start() < start + length && chunk.start() + chunk.length() > start)
                .map(WebHdfs::block)
                .collect(Collectors.joining(",", "{\"BlockLocations\":{\"BlockLocation\":[", "]}}")));
    }

    private static String block(FileStore.ChunkLocation chunk) {
        String hosts = chunk.hosts().stream().map(Json::quote).collect(Collectors.joining(",", "[", "]"));
        return "{\"cachedHosts\":[],\"corrupt\":false,\"hosts\":" + hosts
                + ",\"length\":" + chunk.length()
                + ",\"names\":" + hosts
                + ",\"offset\":" + chunk.start()
                + ",\"storageIds\":[],\"storageTypes\":[],\"topologyPaths\":[]}";
    }

    static String name(PathStatus status) {
        return status.path().substring(status.path().lastIndexOf('/') + 1);
    }

    private HttpReply open(String path, Map<String, String> query) {
        PathStatus file = file(path);
        long offset = number(query, "offset", 0);
        if (offset > file.length()) {
            throw new HttpError(
                    403, "IOException", "Offset=" + offset + " out of the range [0, " + file.length() + "]");
        }
        long length = Math.min(number(query, "length", Long.MAX_VALUE), file.length() - offset);
        return HttpReply.of(
                200,
                "application/octet-stream",
                length,
                new FileContent(store, path, file.inode(), file.generation(), new ByteRange(offset, length)));
    }

    private static long number(Map<String, String> query, String name, long otherwise) {
        String text = query.get(name);
        if (text == null) {
            return otherwise;
        }
        if (!text.matches("\\d{1,19}") || new BigInteger(text).bitLength() >= Long.SIZE) {
            throw HttpError.badRequest("Invalid value for webhdfs parameter \"" + name + "\": it takes a number.");
        }
        return Long.parseLong(text);
    }

    private HttpReply summary(String path) {
        status(path);
        Summary own = store.directoryAdmin().summary(path);
        boolean root = path.equals("/"); // its totals include the engine's directory, which is not shown
        List<Summary> parts = root
                ? children(path).stream()
                        .map(child -> store.directoryAdmin().summary(child.path()))
                        .toList()
                : List.of(own);
        return json("{\"ContentSummary\":{\"directoryCount\":" + (sum(parts, Summary::directories) + (root ? 1 : 0))
                + ",\"fileCount\":" + sum(parts, Summary::files)
                + ",\"length\":" + sum(parts, Summary::bytes)
                + ",\"quota\":" + own.nameQuota()
                + ",\"spaceConsumed\":" + sum(parts, Summary::space)
                + ",\"spaceQuota\":" + own.spaceQuota() + "}}");
    }

    private static long sum(List<Summary> parts, ToLongFunction<Summary> total) {
        return parts.stream().mapToLong(total).sum();
    }

    /** The only kind of checksum that Hadoop's client reads here. */
    private HttpReply checksum(String path) {
        PathStatus file = file(path);
        try (FileStore.StoreInput in = store.open(path)) {
            HdfsChecksum checksum = HdfsChecksum.of(in, file.chunkSize());
            return json("{\"FileChecksum\":{\"algorithm\":" + Json.quote(checksum.algorithm()) + ",\"bytes\":\""
                    + checksum.hex() + "\",\"length\":" + HdfsChecksum.LENGTH + "}}");
        } catch (IOException e) {
            throw new HttpError(503, "IOException", path + " cannot be read: " + e.getMessage());
        }
    }
}
