package io.rondo.web;

import io.rondo.base.net.HttpReply;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.web.pages.DirectoryPage;
import io.rondo.web.pages.Parameters;
import java.io.IOException;
import java.util.Optional;

/** The store for browsers: directories as pages with links, files with their content. */
final class FilePages {
    static final String ROOT = "/files";

    private static final int PROBED_BYTES = 1_024;

    private final FileStore store;

    FilePages(FileStore store) {
        this.store = store;
    }

    /**
     * @param range the {@code Range} header, or null
     * @param ifRange the {@code If-Range} header, or null; if it names another version of the file, the range is
     *     ignored
     */
    HttpReply answer(String path, Parameters parameters, String range, String ifRange) throws IOException {
        PathStatus status = store.status(path).orElseThrow(() -> HttpError.missing("There is no " + path + "."));
        return status.directory()
                ? DirectoryPage.of(path, store.list(path), parameters).reply(200)
                : file(path, status, range, ifRange);
    }

    private HttpReply file(String path, PathStatus file, String range, String ifRange) throws IOException {
        String version = "\"" + file.inode() + "-" + file.generation() + "-" + file.length() + "\"";
        Optional<ByteRange> part =
                ifRange == null || ifRange.equals(version) ? ByteRange.of(range, file.length()) : Optional.empty();
        ByteRange sent = part.orElse(new ByteRange(0, file.length()));
        HttpReply answer = HttpReply.of(
                        part.isPresent() ? 206 : 200,
                        looksLikeText(path) ? "text/plain; charset=utf-8" : "application/octet-stream",
                        sent.length(),
                        new FileContent(store, path, file.inode(), file.generation(), sent))
                .with("Accept-Ranges", "bytes")
                .with("ETag", version);
        return part.isEmpty()
                ? answer
                : answer.with(
                        "Content-Range",
                        "bytes " + sent.offset() + "-" + (sent.offset() + sent.length() - 1) + "/" + file.length());
    }

    private boolean looksLikeText(String path) throws IOException {
        byte[] start = new byte[PROBED_BYTES];
        try (FileStore.StoreInput in = store.open(path)) {
            int read = in.read(0, start, 0, start.length);
            for (int i = 0; i < read; i++) {
                if (start[i] == 0) {
                    return false;
                }
            }
            return true;
        }
    }
}
