package io.rondo.cli;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.dfs.storage.Storages;
import io.rondo.plan.storage.BucketStorage;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;

/**
 * Sets up, on other threads, the slow parts of the JDK that every job needs. A job's start is a chain of steps that
 * leaves the other cores idle, and would meet these one after the other.
 */
final class HeadStart {
    private HeadStart() {}

    static void begin() {
        ThreadFactory threads = new DaemonThreads("head-start");
        threads.newThread(HeadStart::openJars).start();
        threads.newThread(HeadStart::loadProviders).start();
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

    /** Those of security, for random names and digests, and those of locales, for the names of tasks. */
    @SuppressWarnings("ReturnValueIgnored")
    private static void loadProviders() {
        String.format(Locale.ROOT, "%s %05d", UUID.randomUUID(), 0);
    }
}
