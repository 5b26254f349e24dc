package io.rondo.cli;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.BucketStorage;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Sets up, on other threads, the slow parts of the JDK that every job needs. A job's start is a chain of steps that
 * leaves the other cores idle, and would meet these one after the other.
 */
final class HeadStart {
    private static final String SIGNING_ALGORITHM = "HmacSHA256";

    private HeadStart() {}

    static void begin(String... arguments) {
        ThreadFactory threads = new DaemonThreads("head-start");
        threads.newThread(HeadStart::openJars).start();
        threads.newThread(() -> loadProviders(arguments)).start();
    }

    /** Call it once the logger is set up, since SLF4J warns if another thread logs meanwhile. */
    static void forBucketIn(List<String> arguments) {
        for (String argument : arguments) {
            if (BucketStorage.isInBucket(argument)) {
                new DaemonThreads("head-start")
                        .newThread(() -> warmUp(argument))
                        .start();
                return;
            }
        }
    }

    private static void warmUp(String uri) {
        try {
            if (Storages.withoutStore().of(uri) instanceof BucketStorage bucket) {
                bucket.warmUp(uri);
            }
        } catch (RuntimeException e) {
            // The job meets it again if it uses the path, and reports it.
        }
    }

    /** The first search for a service, such as the logger, opens all jars. */
    private static void openJars() {
        ClassLoader.getSystemResource("META-INF/services/none");
    }

    /** Those of security, for random names, digests and a bucket's signatures, and those of locales, for the names of tasks. */
    @SuppressWarnings("ReturnValueIgnored")
    private static void loadProviders(String[] arguments) {
        String.format(Locale.ROOT, "%s %05d", UUID.randomUUID(), 0);
        for (String argument : arguments) {
            if (BucketStorage.isInBucket(argument)) {
                loadSignatures();
                return;
            }
        }
    }

    private static void loadSignatures() {
        try {
            Mac.getInstance(SIGNING_ALGORITHM).init(new SecretKeySpec(new byte[1], SIGNING_ALGORITHM));
        } catch (GeneralSecurityException e) {
            // The first request meets it again, and reports it.
        }
    }
}
