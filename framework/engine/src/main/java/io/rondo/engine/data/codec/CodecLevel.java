package io.rondo.engine.data.codec;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Tells a codec the feature level of its job, whose client and other workers may be of an earlier release. Like a
 * {@link RegisteredCodec}, the level is found through the job's class loader. Only the jobs of one client share a loader.
 */
public final class CodecLevel {
    /** Guarded by its own lock. */
    private static final Map<ClassLoader, Integer> LEVELS = Collections.synchronizedMap(new WeakHashMap<>());

    private CodecLevel() {}

    /** A worker calls this before the job makes its codecs. */
    public static void set(ClassLoader job, int level) {
        LEVELS.put(job, level);
    }

    /** Whether this thread's job may write what a level has added. A job that is planned here has the newest level. */
    public static boolean isAtLeast(int level) {
        return LEVELS.getOrDefault(RegisteredCodec.jobLoader(), level) >= level;
    }
}
