package io.rondo.jobmaster.client.submit;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.UUID;

/**
 * Uploads a job's jars and side files to the store, named by the digest of their content and by their user. Each day
 * has its own
 * directory, so that old ones can be removed when no job needs them. A file that is used again on a later day is
 * uploaded again.
 *
 * <p>Renewing the timestamp of an earlier upload instead could need write access to another user's file.
 */
public final class Artifacts {
    /** Earlier versions have one directory of this name for all days. */
    private static final String DIRECTORIES = StorePath.ENGINE_DIRECTORY + "/artifacts";

    /** A job's files are for its submitter alone. */
    static final int MODE = 0600;

    private static final int BUFFER = 1 << 20;

    private final FileStore store;
    private final boolean sameHost;
    private final String directory = DIRECTORIES + "-" + LocalDate.now(ZoneOffset.UTC);

    /** @param sameHost whether workers run in this process, so that a local path is enough and nothing is copied */
    public Artifacts(FileStore store, boolean sameHost) {
        this.store = store;
        this.sameHost = sameHost;
    }

    /** Whether a path in {@link StorePath#ENGINE_DIRECTORY} is such a directory. */
    public static boolean isDirectory(String path) {
        return path.equals(DIRECTORIES) || path.startsWith(DIRECTORIES + "-");
    }

    /** @param kind jar, lib or file */
    public Artifact bring(String kind, Path file) {
        try {
            String digest = sha256(file);
            long length = Files.size(file);
            String name = file.getFileName().toString();
            if (sameHost) {
                return new Artifact(
                        kind,
                        name,
                        digest,
                        length,
                        file.toAbsolutePath().toUri().toString());
            }
            String usual = directory + "/" + digest + "-"
                    + Integer.toHexString(store.user().hashCode());
            String path = isOwn(usual) ? usual : upload(file, usual);
            return new Artifact(kind, name, digest, length, StoreUri.of(path));
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER, "file-unreadable", "The file " + file + " cannot be read: " + e, e);
        }
    }

    private boolean isOwn(String path) {
        return store.status(path)
                .filter(file -> file.owner().equals(store.user()))
                .isPresent();
    }

    /** Returns the file's path, which is another one if another user has taken this one. */
    private String upload(Path file, String path) throws IOException {
        String partial = path + "." + UUID.randomUUID();
        try (InputStream in = Files.newInputStream(file);
                FileStore.StoreOutput out = store.create(partial, false, MODE)) {
            byte[] buffer = new byte[BUFFER];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                out.write(buffer, 0, n);
            }
        }
        try {
            store.rename(partial, path);
        } catch (RondoException e) {
            if (!e.is(ErrorCode.PATH_EXISTS)) {
                throw e;
            }
            if (!isOwn(path)) {
                return partial;
            }
            store.delete(partial, false); // another client brought the same content first
        }
        return path;
    }

    /** As {@link Artifact#sha256}. */
    public static String sha256(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[BUFFER];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                digest.update(buffer, 0, n);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
