package io.rondo.tests.simulation;

import io.rondo.coordination.Role;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Sums up the results of many histories. Thread-safe. */
final class SimulationTotals {
    private static final double MILLIS_AN_HOUR = 3_600_000;

    private final Map<InjectedFault.Kind, Integer> faults = new EnumMap<>(InjectedFault.Kind.class);
    private final Map<JobState, Integer> ends = new EnumMap<>(JobState.class);
    private final Map<Role, Integer> terms = new EnumMap<>(Role.class);
    private long histories;
    private long events;
    private long millis;
    private long looks;
    private long messages;
    private long longestHealing;

    synchronized void add(HistoryResult history) {
        histories++;
        events += history.events();
        millis += history.millis();
        looks += history.looks();
        messages += history.messages();
        longestHealing = Math.max(longestHealing, history.healing());
        history.faults().forEach((kind, count) -> faults.merge(kind, count, Integer::sum));
        history.ends().forEach((state, count) -> ends.merge(state, count, Integer::sum));
        history.terms().forEach((role, count) -> terms.merge(role, count, Integer::sum));
    }

    synchronized long histories() {
        return histories;
    }

    synchronized Map<InjectedFault.Kind, Integer> faults() {
        return Map.copyOf(faults);
    }

    synchronized String sentence(int violations) {
        return String.format(
                Locale.ROOT,
                "%,d histories, %,d events, %,d messages, %,.0f simulated hours, %,d faults, %,d checks of outputs and files;"
                        + " violations: %d",
                histories,
                events,
                messages,
                millis / MILLIS_AN_HOUR,
                faults.values().stream().mapToInt(Integer::intValue).sum(),
                looks,
                violations);
    }

    synchronized String details() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                """
                Jobs: %,d succeeded, %,d failed, %,d killed. Masters recovered %,d times, namespace leaders %,d times.
                All jobs finished within %.1f simulated seconds of the last fault.

                | Fault | Count |
                |---|---|
                """,
                ends.getOrDefault(JobState.SUCCEEDED, 0),
                ends.getOrDefault(JobState.FAILED, 0),
                ends.getOrDefault(JobState.KILLED, 0),
                terms.getOrDefault(Role.JOBMASTER, 0),
                terms.getOrDefault(Role.NAMESPACE, 0),
                longestHealing / 1_000.0));
        faults.forEach((kind, count) -> text.append(String.format(
                Locale.ROOT,
                "| %s | %,d |%n",
                kind.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                count)));
        return text.toString();
    }
}
