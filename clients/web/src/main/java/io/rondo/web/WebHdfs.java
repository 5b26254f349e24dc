package io.rondo.web;

import io.rondo.base.net.HttpReply;
import io.rondo.base.text.Json;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.StorePath;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reading operations of the WebHDFS REST API that Hadoop's own client calls. {@code OPEN} returns the content
 * itself, without a redirect.
 */
final class WebHdfs {
    private static final String JSON = "application/json";
    private static final int MAX_LISTED = 1_000;

    private final FileStore store;

    WebHdfs(FileStore store) {
        this.store = store;
    }

    HttpReply answer(String path, Map<String, String> query) {
        String operation = query.getOrDefault("op", "").toUpperCase(Locale.ROOT);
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

    HttpReply list(String path) {
        boolean directory = status(path).directory();
        return json(statuses(children(path).stream(), directory));
    }

    /** The next part of a listing. HDFS cuts it after as many names by default. */
    private HttpReply listAfter(String path, String last) {
        boolean directory = status(path).directory();
        List<PathStatus> left = children(path).stream()
                .filter(child -> last.isEmpty() || name(child).compareTo(last) > 0)
                .toList();
        return json("{\"DirectoryListing\":{\"partialListing\":"
                + statuses(left.stream().limit(MAX_LISTED), directory)
                + ",\"remainingEntries\":" + Math.max(0, left.size() - MAX_LISTED) + "}}");
    }

    private List<PathStatus> children(String path) {
        return store.list(path).stream()
                .filter(child -> !child.path().equals(StorePath.ENGINE_DIRECTORY))
                .sorted(Comparator.comparing(WebHdfs::name))
                .toList();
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
        long directories = 0;
        long files = 0;
        long length = 0;
        long replicated = 0;
        Deque<PathStatus> left = new ArrayDeque<>(List.of(status(path)));
        while (!left.isEmpty()) {
            PathStatus next = left.pop();
            if (next.directory()) {
                directories++;
                store.list(next.path()).stream()
                        .filter(child -> !child.path().equals(StorePath.ENGINE_DIRECTORY))
                        .forEach(left::push);
            } else {
                files++;
                length += next.length();
                replicated += next.length() * next.replication();
            }
        }
        return json("{\"ContentSummary\":{\"directoryCount\":" + directories + ",\"fileCount\":" + files
                + ",\"length\":" + length + ",\"quota\":-1,\"spaceConsumed\":" + replicated + ",\"spaceQuota\":-1}}");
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
