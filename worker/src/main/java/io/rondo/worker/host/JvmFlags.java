package io.rondo.worker.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The flags of JVMs that run jobs; {@code bin/lib/launch.sh} starts the first JVM with the same flags.
 *
 * <ul>
 *   <li>The young generation is bounded, since growing into untouched memory takes seconds.
 *   <li>A card of the collector is marked only if it is not marked yet. Otherwise two threads that mark neighbouring
 *       cards for each record compete for a cache line.
 *   <li>A thread's first buffer for new objects is small, and grows with its use. Otherwise each of the dozens of threads
 *       that hardly allocate takes megabytes, which the kernel must clear, and a small job needs a collection.
 *   <li>Both compilers start ten times later than by default, since on two cores they compete with the first second
 *       of a job. Methods with loops are the exception. They are compiled whole after few calls, and so need not be
 *       compiled a second time for entry in the midst of a loop.
 *   <li>The optimising compiler does not inline a method that already has more than 1,000 bytes of machine code. The
 *       steps of a task call each other in a row, and each would otherwise be inlined again into every earlier step.
 *   <li>Nor does it inline the methods that take a whole batch. That would save one call for a thousand rows, and
 *       compiling such chains would take half of its time.
 *   <li>Java 17 makes a class for a method that reflection has called 15 times, which the first messages of a job
 *       would do for dozens of methods. The limit is raised to a thousand calls.
 *   <li>The heap asks for huge pages where Linux gives them on request. They save page faults, and misses of the TLB
 *       in large hash tables.
 * </ul>
 */
public final class JvmFlags {
    /**
     * Java 24 and later warn of the native code and the uses of {@code Unsafe} in Netty, protobuf and the codecs. The
     * property stands for {@code --sun-misc-unsafe-memory-access}, which Java 17 would refuse. Java 25 logs an error if
     * options of modules differ from those of an archive of classes, its own included, and then uses the archive anyway.
     */
    static final List<String> QUIET = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "-Dsun.misc.unsafe.memory.access=allow",
            "-Xlog:disable",
            "-Xlog:all=error,cds*=off:stderr");

    /** Also for daemons, whose optimising compilers would take the processors from short jobs. */
    public static final List<String> LATE_OPTIMISATION = List.of(
            "-XX:Tier4InvocationThreshold=50000",
            "-XX:Tier4MinInvocationThreshold=200",
            "-XX:Tier4CompileThreshold=150000",
            "-XX:Tier4BackEdgeThreshold=2000000");

    private static final String LOGGING = "java.util.logging.config.file";

    /** Heap size in MiB above which the young generation does not grow. */
    private static final long LARGE_HEAP = 768;

    /**
     * Patterns of the methods that take a whole batch, below {@code io.rondo}. A star also takes in a class's lambdas, so
     * none of these may be called for each row.
     */
    static final List<String> PER_BATCH = List.of(
            "engine.executed.operator.*::accept",
            "engine.executed.operator.Batch::columns",
            "engine.executed.operator.Batch::*Keys",
            "engine.executed.operator.JoinProbe::*",
            "engine.executed.operator.ChunkEmitter*::*",
            "engine.data.loop.*::run",
            "engine.executed.table.GroupTable::group",
            "engine.executed.table.FoldTable::*",
            "engine.executed.table.ColumnBuffer::append",
            "engine.executed.table.Chunks::write",
            "formats.file.BatchedRows::column",
            "formats.file.BatchedRows::decode",
            "formats.parquet.FlatColumn::read");

    private JvmFlags() {}

    /**
     * Flags for each JVM that this one starts with its own class path, whether it runs jobs or not. They yield to the
     * {@link UserOptions}.
     */
    public static List<String> ofEveryChild() {
        List<String> flags = new ArrayList<>(QUIET);
        flags.addAll(ClassArchive.flags());
        String logging = System.getProperty(LOGGING); // the same log level as in this process
        if (logging != null) {
            flags.add("-D" + LOGGING + "=" + logging);
        }
        return List.copyOf(flags);
    }

    /**
     * The flags for running jobs, except for the heap size.
     *
     * @param megabytes the heap size
     */
    static List<String> forHeapOf(long megabytes) {
        List<String> flags = new ArrayList<>(List.of(
                "-XX:+UseParallelGC",
                "-XX:+UseCondCardMark",
                "-XX:TLABSize=128k",
                "-XX:Tier3InvocationThreshold=2000",
                "-XX:Tier3MinInvocationThreshold=10",
                "-XX:Tier3CompileThreshold=8000",
                "-Dsun.reflect.inflationThreshold=1000",
                "-Xmn" + (megabytes < LARGE_HEAP ? megabytes : LARGE_HEAP) / 4 + "m"));
        flags.addAll(LATE_OPTIMISATION);
        flags.addAll(ofOperators());
        if (hugePagesOnRequest()) {
            flags.add("-XX:+UseTransparentHugePages");
        }
        return List.copyOf(flags);
    }

    /** The flags that say how the operators are compiled. They suit any collector and heap, such as those of Spark's executors. */
    public static List<String> ofOperators() {
        List<String> flags = new ArrayList<>(List.of("-XX:InlineSmallCode=1000", "-XX:CompileCommand=quiet"));
        PER_BATCH.forEach(methods -> flags.add("-XX:CompileCommand=dontinline,io.rondo." + methods));
        return List.copyOf(flags);
    }

    private static boolean hugePagesOnRequest() {
        try {
            return Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"))
                    .contains("[madvise]");
        } catch (IOException e) {
            return false; // the JVMs of other systems refuse the flag
        }
    }
}
