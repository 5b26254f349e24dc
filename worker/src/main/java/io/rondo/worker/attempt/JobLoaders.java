package io.rondo.worker.attempt;

import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.planned.classloading.DebuggedClasses;
import io.rondo.engine.planned.job.JobClassLoader;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.jobmaster.client.submit.HadoopJobs;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The class loaders of the jobs in one process. The jobs of a workflow share one, so that each finds the code that the
 * JIT has compiled for those before it; see {@link JobSubmission#SHARED_CLASSES}. Thread-safe.
 */
public final class JobLoaders implements AutoCloseable {
    /** Nobody says when a workflow has ended, so this many of the latest loaders are kept. */
    private static final int MAX_KEPT = 4;

    private record Key(String workflow, List<Artifact> jars) {}

    private final Map<Key, URLClassLoader> kept = new LinkedHashMap<>(MAX_KEPT, 1, true);
    /** The reference count of each loader: one for each job that uses it, and one while it is in {@link #kept}. */
    private final Map<URLClassLoader, Integer> uses = new HashMap<>();

    /** Returns a loader of the job's jars, which are at {@code urls}. The caller releases it. */
    synchronized URLClassLoader acquire(JobSubmission job, List<URL> urls) throws IOException {
        Key key = new Key(
                job.settings().get(JobSubmission.SHARED_CLASSES),
                job.code().jars().stream()
                        .filter(jar -> !jar.kind().equals("file"))
                        .toList());
        // Copies from the store are removed with their job.
        if (key.workflow() == null
                || !key.jars().stream().allMatch(jar -> jar.uri().startsWith("file:"))) {
            return open(urls);
        }
        URLClassLoader loader = kept.computeIfAbsent(key, unused -> open(urls));
        if (kept.size() > MAX_KEPT) {
            release(kept.remove(kept.keySet().iterator().next()));
        }
        uses.merge(loader, 1, Integer::sum);
        return loader;
    }

    /** The same for a Hadoop job. */
    URLClassLoader acquireForHadoop(JobSubmission job, List<Path> jobJars, List<Path> libraries) throws IOException {
        URLClassLoader loader =
                HadoopJobs.installed().loader(job, jobJars, libraries, JobLoaders.class.getClassLoader());
        synchronized (this) {
            uses.put(loader, 1);
        }
        return loader;
    }

    private URLClassLoader open(List<URL> urls) {
        URLClassLoader loader = DebuggedClasses.borrow(urls)
                .orElseGet(() -> new JobClassLoader(urls, JobLoaders.class.getClassLoader()));
        uses.put(loader, 1);
        return loader;
    }

    synchronized void release(URLClassLoader loader) throws IOException {
        if (uses.computeIfPresent(loader, (unused, count) -> count == 1 ? null : count - 1) == null) {
            loader.close();
        }
    }

    @Override
    public synchronized void close() {
        try (Closer closer = new Closer()) {
            kept.values().forEach(loader -> closer.add(() -> release(loader)));
        }
        kept.clear();
    }
}
