package io.rondo.mapreduce.launch;

import io.rondo.base.config.SettingKey;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.MainLauncher;
import io.rondo.dfs.hadoop.HdfsPaths;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.mapreduce.classes.LibraryOrder;
import io.rondo.mapreduce.client.FollowedJob;
import io.rondo.mapreduce.client.Refusals;
import io.rondo.mapreduce.client.Sessions;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.mapreduce.lib.input.InvalidInputException;

/** Runs a main method on the calling thread, and ends as the JVM would. */
final class MainRun implements MainLauncher.Main {
    private static final int MAX_CAUSES = 20;

    /** Set by {@code bin/hadoop}, whose {@code fs} must find the same files. */
    private static final String OF_HADOOP_COMMAND = "mapreduce.rondo.hadoop-command";

    private final Method main;
    private final ClientClassLoader loader;
    private final Path jar;
    private final List<Path> libraries;
    private final LocalDirectory directory;
    private boolean guarded;

    /** @param directory has the loader's files */
    MainRun(Method main, ClientClassLoader loader, Path jar, List<Path> libraries, LocalDirectory directory) {
        this.main = main;
        this.loader = loader;
        this.jar = jar;
        this.libraries = libraries;
        this.directory = directory;
    }

    @Override
    public boolean run(MainLauncher.Launch launch) throws IOException, InterruptedException {
        ClientLog.install(launch.quiet(), launch.settings().given().getOrDefault(SettingKey.LOG_LEVEL.key(), ""));
        Thread.currentThread().setContextClassLoader(loader);
        boolean inStore;
        try {
            inStore = ClientDefaults.install(launch, loader);
        } catch (Refusals.Refused e) {
            throw asError(e);
        }
        Runnable cleaning = launch.takeOver().get();
        ProcessEnd.guard(launch.quiet(), () -> {
            directory.close();
            cleaning.run();
        });
        guarded = true;
        Sessions.launchedBy(new Sessions.Launcher(jar, libraries, launch.files(), System.err::println));
        connect(launch);
        Configuration site = new Configuration();
        HdfsPaths.leadToStoreUntilExit(site);
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();
        Optional<Throwable> failure = call(arguments(launch.arguments(), site, launch.onCluster()));
        if (failure.isPresent()) {
            report(failure.get(), inStore);
        }
        awaitThreads(earlier);
        return failure.isEmpty() && awaitJobs(launch.quiet());
    }

    @Override
    public void close() {
        if (!guarded) {
            directory.close();
        }
    }

    /** The engine's threads must not inherit the program's class loader. */
    private void connect(MainLauncher.Launch launch) throws IOException {
        Thread.currentThread().setContextClassLoader(loader.getParent());
        Optional<Engine> own;
        try {
            own = launch.engine().map(Supplier::get);
        } finally {
            Thread.currentThread().setContextClassLoader(loader);
        }
        if (own.isPresent()) {
            Sessions.use(launch.settings(), own.get());
        } else {
            Sessions.connect(launch.settings());
        }
    }

    private static List<String> arguments(List<String> given, Configuration site, boolean onCluster) {
        boolean standsIn = site.getBoolean(OF_HADOOP_COMMAND, false)
                && !onCluster
                && FileSystem.getDefaultUri(site).getScheme().equals("file");
        return standsIn ? HdfsPaths.moved(given, HdfsPaths.withoutCluster()) : given;
    }

    private Optional<Throwable> call(List<String> arguments) {
        try {
            main.setAccessible(true); // its class need not be public
            main.invoke(null, (Object) arguments.toArray(new String[0]));
            return Optional.empty();
        } catch (InvocationTargetException e) {
            return Optional.of(e.getCause());
        } catch (IllegalAccessException | LinkageError e) { // such as an exception in a static initialiser
            return Optional.of(e);
        }
    }

    private void report(Throwable failure, boolean inStore) {
        if (failure instanceof RondoException known) {
            throw known;
        }
        causes(failure).filter(Refusals.Refused.class::isInstance).findFirst().ifPresent(refused -> {
            throw asError(refused);
        });
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        LibraryOrder.advice(failure, loader).ifPresent(System.err::println);
        if (causes(failure).anyMatch(cause -> String.valueOf(cause.getMessage()).startsWith("Incomplete HDFS URI"))) {
            System.err.println(
                    "hdfs:/// stands for the store only with --cluster, and only for Hadoop's FileSystem.get."
                            + " Write the path without a scheme, or name an HDFS with hdfs://HOST:PORT or HADOOP_CONF_DIR.");
        }
        if (inStore && causes(failure).anyMatch(MainRun::isAboutMissingFile)) {
            System.err.println("On a cluster, a path without a scheme is in its store. Put an input there with"
                    + " bin/fs -put, or write file:/… for a directory that every worker sees.");
        }
    }

    private static boolean isAboutMissingFile(Throwable failure) {
        return (failure instanceof InvalidInputException
                        || failure instanceof org.apache.hadoop.mapred.InvalidInputException
                        || failure instanceof FileNotFoundException)
                && String.valueOf(failure.getMessage()).contains("rondo://");
    }

    /** Rondo's refusals need no stack trace, and have exit codes of their own. */
    private static RondoException asError(Throwable refusal) {
        return refusal.getCause() instanceof RondoException known
                ? known
                : RondoException.user("hadoop-job-refused", refusal.getMessage());
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES);
    }

    /** Waits for the program's threads that are no daemons, and for those that they start. */
    private static void awaitThreads(Set<Thread> earlier) throws InterruptedException {
        Thread.interrupted(); // the program may have left its thread so
        while (true) {
            Optional<Thread> running = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> !thread.isDaemon() && !earlier.contains(thread))
                    .findAny();
            if (running.isEmpty()) {
                return;
            }
            running.get().join();
        }
    }

    /** Waits as Hadoop's local runner does. Returns whether all have succeeded, since the program cannot tell any more. */
    private static boolean awaitJobs(boolean quiet) throws IOException {
        List<FollowedJob> jobs = Sessions.all().stream()
                .flatMap(session ->
                        session.unfinished().stream().filter(job -> session.embedded() || !job.isConfirmed()))
                .toList();
        boolean succeeded = true;
        for (FollowedJob job : jobs) {
            if (!job.isConfirmed()) {
                return false;
            } else if (!quiet) {
                System.err.println("Waiting for " + job.id() + ", which runs in this process.");
            }
            succeeded &= job.awaitEnd().state() == JobState.SUCCEEDED;
        }
        return succeeded;
    }
}
