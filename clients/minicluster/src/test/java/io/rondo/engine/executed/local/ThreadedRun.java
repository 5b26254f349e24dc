package io.rondo.engine.executed.local;

import io.rondo.api.Program;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.job.StatefulSteps;
import io.rondo.plan.cores.IdleCores;
import io.rondo.plan.spi.LocalEngine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A run of a small job whose stateless steps get three cores from their first record on.
 *
 * @param reasons why the other steps are not stateless
 */
record ThreadedRun(List<String> lines, Map<String, Long> counters, List<String> reasons, int lentThreads) {
    static ThreadedRun of(Supplier<Program> program, List<String> arguments, Map<String, String> settings)
            throws Exception {
        LocalEngine.Job job = new LocalEngine.Job(program, arguments, List.of(), settings, false, false);
        AtomicLong clock = new AtomicLong();
        try (IdleCores cores = IdleCores.open(() -> 3, () -> clock.addAndGet(TimeUnit.SECONDS.toNanos(10)))) {
            return LocalJobEngine.withRun(job, UnaryOperator.identity(), new LocalStorage(), run -> {
                LocalEngine.Outcome outcome = run.run();
                return new ThreadedRun(
                        outcome.files().get("main").values().stream()
                                .flatMap(bytes -> new String(bytes, StandardCharsets.UTF_8).lines())
                                .toList(),
                        outcome.counters(),
                        run.planned().state().stream()
                                .filter(verdict -> !verdict.stateless())
                                .map(StatefulSteps.Statefulness::reason)
                                .toList(),
                        cores.startedThreads());
            });
        }
    }
}
