package io.rondo.engine.executed.io;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.Partitions;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The partitions that an attempt replaces, and what that means for the rows which its outputs have already. For one thread. */
public final class ReplacedPartitions {
    private final JobPlan plan;
    private final OutputHost host;

    /** The paths by output. */
    private final Map<Integer, SortedSet<String>> replaced = new TreeMap<>();

    /**
     * The partitions with old rows in sibling outputs that an attempt has met, each in words. An attempt cannot tell what the others
     * write, so the commit compares the lists of all.
     *
     * @param outdated those that the attempt replaces only in another output
     * @param replaced those that it replaces itself
     */
    public record Siblings(List<String> outdated, List<String> replaced) {}

    ReplacedPartitions(JobPlan plan, OutputHost host) {
        this.plan = plan;
        this.host = host;
    }

    /** @param named the partitions that the program has named for the output; none if it may write any */
    void add(int output, String path, List<String> named) {
        if (!named.isEmpty() && !Partitions.isWithin(path, named)) {
            throw RondoException.user(
                    "partition-not-named",
                    "The job has a record for " + described(output, path) + ", but replacingPartition names only "
                            + String.join(", ", named.subList(0, Math.min(named.size(), 10)))
                            + (named.size() > 10 ? " and others" : "")
                            + ". Filter the records, or name that partition too.");
        }
        of(output).add(path);
    }

    private SortedSet<String> of(int output) {
        return replaced.computeIfAbsent(output, absent -> new TreeSet<>());
    }

    /** Counts named partitions as replaced. Returns those within them that have old rows, and to which the attempt has not written. */
    List<String> addNamed(int output, List<String> named) {
        List<String> unwritten = new ArrayList<>(withRows(output, named));
        unwritten.removeIf(of(output)::contains);
        of(output).addAll(unwritten);
        of(output).addAll(named);
        return unwritten;
    }

    /** Refuses to replace rows that an incremental job does not read again. */
    void requireNoLateRows() {
        for (int output : numbers(host.settings().getOrDefault(JobPlan.INCREMENTAL_OUTPUTS, ""))) {
            withRows(output, of(output)).stream()
                    .filter(of(output)::contains)
                    .findFirst()
                    .ifPresent(path -> Warnings.refuse(
                            Finding.LATE_ROWS,
                            "The job would replace the rows in " + described(output, path)
                                    + " by only the new rows of its incremental input, and no run would read the old ones again."
                                    + " To keep both, append instead of overwriting partitions."));
        }
    }

    Siblings siblings() {
        Siblings found = new Siblings(new ArrayList<>(), new ArrayList<>());
        for (String group :
                host.settings().getOrDefault(JobPlan.SIBLING_OUTPUTS, "").split(";", -1)) {
            List<Integer> outputs = numbers(group);
            Set<String> paths = new TreeSet<>();
            outputs.forEach(output -> paths.addAll(of(output)));
            for (int output : outputs) {
                for (String path : withRows(output, paths)) {
                    (of(output).contains(path) ? found.replaced : found.outdated).add(described(output, path));
                }
            }
        }
        return found;
    }

    private static List<Integer> numbers(String list) {
        return list.isEmpty()
                ? List.of()
                : Stream.of(list.split(",", -1)).map(Integer::valueOf).toList();
    }

    private List<String> withRows(int output, Collection<String> paths) {
        if (paths.isEmpty()) {
            return List.of();
        }
        var destination = plan.outputs().get(output).destination();
        Partitions partitions = TrackedSink.of(destination)
                .flatMap(TrackedSink::replacedPartitions)
                .orElseGet(() -> host.partitions(output));
        return ConnectorFailure.calling(destination.name(), () -> partitions.withRows(paths));
    }

    private String described(int output, String path) {
        return (path.isEmpty() ? "" : path + " of ")
                + plan.outputs().get(output).destination().name();
    }
}
