package io.rondo.commit.output;

import io.rondo.base.text.ShellWords;
import io.rondo.base.wire.Wire;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What a cluster's job says of itself in each of its reservations, so that it can be settled if the cluster loses it.
 *
 * @param cluster the cluster's id; empty if its store does not tell
 * @param outputs all outputs of the job; in a table's claim, one stands for all sinks that share a committer
 * @param output the index of the reserved one
 */
public record ClusterClaim(String cluster, List<OutputTarget> outputs, int output) {
    /** The line stands where a run names its record. It has no slash, so an earlier release takes it for no record. */
    static final String PREFIX = "cluster ";

    private static final Pattern ICEBERG_TABLE = Pattern.compile("(?s)Iceberg table (.+?) of (.+) \\(.*\\)");
    private static final String OF_DATABASE = " of jdbc:";

    /** The claim of the sinks that begin with an output. It takes their names from the plan, since a submission may shorten them. */
    public static ClusterClaim ofSinks(JobPlan plan, List<OutputTarget> submitted, int output) {
        List<OutputTarget> outputs = new ArrayList<>(submitted);
        outputs.removeIf(OutputTarget::isSink);
        int own = -1;
        for (Participant sinks : Participant.of(plan, "")) {
            int first = sinks.outputs().get(0);
            own = first == output ? outputs.size() : own;
            outputs.add(OutputTarget.ofSink(
                    "", plan.outputs().get(first).sink().orElseThrow().name()));
        }
        return new ClusterClaim("", outputs, own);
    }

    /** Empty if the line is damaged. */
    public static Optional<ClusterClaim> parse(String line) {
        try {
            return Optional.of(Wire.of(ClusterClaim.class)
                            .decode(Base64.getUrlDecoder().decode(line.substring(PREFIX.length()))))
                    .filter(claim -> claim.cluster != null && claim.output >= 0 && claim.output < claim.outputs.size());
        } catch (RuntimeException damaged) {
            return Optional.empty();
        }
    }

    public String line() {
        return PREFIX
                + Base64.getUrlEncoder()
                        .encodeToString(Wire.of(ClusterClaim.class).encode(this));
    }

    /** The reserved output, under the URI at which the reservation was found. */
    public OutputTarget target(String uri) {
        OutputTarget own = outputs.get(output);
        return new OutputTarget(own.name(), uri, own.overwrite(), own.kept(), own.singleFile(), own.successList());
    }

    /** The URIs of the job's outputs that have a reservation beside them. */
    public List<String> directories() {
        return outputs.stream()
                .filter(one -> !one.isSink() && !one.inStore())
                .map(OutputTarget::uri)
                .toList();
    }

    /** The arguments of {@code recover} for each database and Iceberg table, as far as the names of the sinks tell them apart. */
    public List<String> tableArguments() {
        Map<String, String> byPlace = new LinkedHashMap<>();
        outputs.stream().filter(ClusterClaim::isTable).map(OutputTarget::place).forEach(place -> {
            Matcher table = ICEBERG_TABLE.matcher(place);
            if (table.matches()) {
                byPlace.put(place.substring(0, table.end(2)), "iceberg:CATALOG " + ShellWords.quoted(table.group(1)));
            } else {
                byPlace.put(place.substring(place.lastIndexOf(OF_DATABASE)), "JDBC-URL");
            }
        });
        return List.copyOf(byPlace.values());
    }

    /** The names of the job's tables, except those of the outputs with these indexes. */
    public List<String> tablesExcept(Set<Integer> indexes) {
        return IntStream.range(0, outputs.size())
                .filter(index -> !indexes.contains(index))
                .mapToObj(outputs::get)
                .filter(ClusterClaim::isTable)
                .map(OutputTarget::place)
                .toList();
    }

    /** The outputs that no command settles: those in the store, and custom sinks. */
    public List<String> others() {
        return outputs.stream()
                .filter(one -> one.inStore() || (one.isSink() && !isTable(one)))
                .map(OutputTarget::place)
                .toList();
    }

    private static boolean isTable(OutputTarget output) {
        return output.isSink()
                && (output.place().contains(OF_DATABASE)
                        || ICEBERG_TABLE.matcher(output.place()).matches());
    }
}
