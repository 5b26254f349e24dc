package io.rondo.base.security;

import io.rondo.base.rpc.PeerRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files in a directory from {@code bin/secrets} that one role needs.
 *
 * @param key the private key and its certificate
 * @param authorities the certificates of the trusted authorities; two while one replaces the other
 * @param revocations the revocation list; may be missing
 */
public record Bundle(Path key, Path authorities, Path revocations) {
    public static final String AUTHORITY = "authority.pem";
    public static final String REVOKED = "revoked.pem";

    public static Bundle of(Path directory, PeerRole role) {
        return new Bundle(
                directory.resolve(role.label() + ".pem"), directory.resolve(AUTHORITY), directory.resolve(REVOKED));
    }

    /** ZooKeeper has an authority of its own, which issues no revocation list. */
    public static Bundle ofZooKeeper(Path directory) {
        return new Bundle(
                directory.resolve("zookeeper.pem"),
                directory.resolve("zookeeper-" + AUTHORITY),
                directory.resolve("zookeeper-" + REVOKED));
    }

    /** The contents of the files; {@code revocations} is empty if there is no list. */
    public record Text(String key, String authorities, String revocations) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return "Bundle.Text";
        }
    }

    Text read() throws IOException {
        return new Text(
                PrivateFiles.read(key),
                Files.readString(authorities),
                Files.exists(revocations) ? Files.readString(revocations) : "");
    }
}
