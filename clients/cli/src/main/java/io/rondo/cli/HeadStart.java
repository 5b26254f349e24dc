package io.rondo.cli;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.Debugger;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.BucketStorage;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.LoggerFactory;

/**
 * Sets up, on other threads, the slow parts of the JDK and of libraries that every job needs. A job's start is a chain of steps that
 * leaves the other cores idle, and would meet these one after the other.
 */
final class HeadStart {
    private static final String SIGNING_ALGORITHM = "HmacSHA256";
    private static final String ASM_CLASSES = "ClassReader tree.MethodNode tree.InsnList Label Type"
            + " tree.analysis.BasicInterpreter ClassWriter SymbolTable MethodWriter Frame";
    private static final String LOG_PROVIDER = "slf4j.provider";
    private static final String LOG_VERBOSITY = "slf4j.internal.verbosity";

    private HeadStart() {}

    static void begin(String... arguments) {
        ThreadFactory threads = new DaemonThreads("head-start");
        threads.newThread(HeadStart::loadLibraries).start();
        threads.newThread(() -> loadProviders(arguments)).start();
        bindLogger();
    }

    /**
     * Names the logger to SLF4J, whose search for it would hold up every thread until all jars are open. The properties
     * are cleared again, since a program may bring its own SLF4J.
     */
    private static void bindLogger() {
        if (System.getProperty(LOG_PROVIDER) != null || System.getProperty(LOG_VERBOSITY) != null) {
            return;
        }
        try {
            System.setProperty(
                    LOG_PROVIDER,
                    Class.forName("io.rondo.logging.ProcessLogProvider").getName());
            System.setProperty(LOG_VERBOSITY, "WARN");
            LoggerFactory.getILoggerFactory();
        } catch (ClassNotFoundException e) {
            // Spark's driver has Spark's logger.
        } finally {
            System.clearProperty(LOG_PROVIDER);
            System.clearProperty(LOG_VERBOSITY);
        }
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

    /**
     * The first search for a service or for a program's class opens all jars. And Java archives no class of ASM, as
     * their format is too old, so the planner would wait while they are read and verified.
     */
    private static void loadLibraries() {
        ClassLoader.getSystemResource("META-INF/services/none");
        for (String name : ASM_CLASSES.split(" ")) {
            try {
                Class.forName("org.objectweb.asm." + name);
            } catch (ClassNotFoundException e) {
                // The jar for Spark has them under other names.
            }
        }
    }

    /** Those of security, for random names, digests and a bucket's signatures; of locales, for the names of tasks; and of management. */
    @SuppressWarnings("ReturnValueIgnored")
    private static void loadProviders(String[] arguments) {
        String.format(Locale.ROOT, "%s %05d", UUID.randomUUID(), 0);
        Debugger.isPresent();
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
