package io.rondo.worker.attempt;

import io.rondo.base.text.Excerpt;
import io.rondo.engine.executed.task.Driver;
import io.rondo.engine.recorded.CounterLimits;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.HeapUse;
import io.rondo.jobmaster.client.protocol.StepRows;
import io.rondo.jobmaster.client.protocol.TaskStack;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.plan.cores.IdleCores;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Measures an attempt in this process for people who look at its job: its stack, its heap, and the rows of its steps. */
final class AttemptProbe {
    private static final int MAX_FRAMES = 150;
    private static final int MAX_FRAME_CHARS = 300;
    private static final Supplier<Map<String, Long>> NO_ROWS = Map::of;

    private final Thread thread = Thread.currentThread();
    private final long gcMillisBefore = gcMillis();
    private volatile Supplier<Map<String, Long>> rows = NO_ROWS;

    private static long gcMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    private HeapUse heap() {
        Runtime jvm = Runtime.getRuntime();
        return new HeapUse(jvm.totalMemory() - jvm.freeMemory(), jvm.maxMemory(), gcMillis() - gcMillisBefore);
    }

    void countRows(StepRows steps, Driver driver) {
        rows = () -> steps.counters(driver::rowsOf);
    }

    /** Lets go of the operators, which may fill the heap. Allocates nothing. */
    void release() {
        rows = NO_ROWS;
    }

    /** Adds as many measurements to a report's counters as there is room for. */
    Report addTo(Report report) {
        if (report instanceof Report.Progress progress) {
            return new Report.Progress(progress.attempt(), progress.fraction(), with(progress.counters()));
        }
        if (report instanceof Report.MapDone done) {
            return new Report.MapDone(done.attempt(), done.digest(), with(done.counters()), done.manifest());
        }
        return report instanceof Report.Prepared prepared
                ? new Report.Prepared(prepared.attempt(), prepared.manifest(), with(prepared.counters()))
                : report;
    }

    private Map<String, Long> with(Map<String, Long> counters) {
        Map<String, Long> all = new TreeMap<>(counters);
        Stream.concat(heap().counters().entrySet().stream(), rows.get().entrySet().stream())
                .limit(CounterLimits.roomOfEngine(counters.keySet()))
                .forEach(counter -> all.put(counter.getKey(), counter.getValue()));
        return all;
    }

    /** Empty if the thread has ended. */
    Optional<TaskStack> stack(AttemptId attempt) {
        return Optional.ofNullable(ManagementFactory.getThreadMXBean()
                        .getThreadInfo(idOf(IdleCores.workingFor(thread)), MAX_FRAMES))
                .map(info -> new TaskStack(
                        attempt,
                        Excerpt.shortened(state(info), MAX_FRAME_CHARS),
                        Stream.of(info.getStackTrace())
                                .map(frame -> Excerpt.shortened(plain(frame), MAX_FRAME_CHARS))
                                .toList(),
                        Optional.of(heap())));
    }

    @SuppressWarnings("deprecation") // Java 17 has no other method
    private static long idOf(Thread thread) {
        return thread.getId();
    }

    /** Without the class loader and the module. */
    private static String plain(StackTraceElement frame) {
        return new StackTraceElement(
                        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
                .toString();
    }

    private static String state(ThreadInfo info) {
        return info.getThreadState()
                + (info.getLockName() == null ? "" : " on " + info.getLockName())
                + (info.getLockOwnerName() == null ? "" : ", held by " + info.getLockOwnerName());
    }
}
