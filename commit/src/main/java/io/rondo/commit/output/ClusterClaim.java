package io.rondo.commit.output;

import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * What a cluster's job says of itself in each of its reservations, so that it can be settled if the cluster loses it.
 *
 * @param cluster the cluster's id; empty if its store does not tell
 * @param outputs all outputs of the job
 * @param output the index of the reserved one
 */
public record ClusterClaim(String cluster, List<OutputTarget> outputs, int output) {
    /** The line stands where a run names its record. It has no slash, so an earlier release takes it for no record. */
    static final String PREFIX = "cluster ";

    /** Empty if the line is damaged. */
    static Optional<ClusterClaim> parse(String line) {
        try {
            return Optional.of(Wire.of(ClusterClaim.class)
                            .decode(Base64.getUrlDecoder().decode(line.substring(PREFIX.length()))))
                    .filter(claim -> claim.cluster != null && claim.output >= 0 && claim.output < claim.outputs.size());
        } catch (RuntimeException damaged) {
            return Optional.empty();
        }
    }

    String line() {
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

    /** The number of databases, as far as the names of their tables tell them apart. */
    public long databases() {
        return outputs.stream()
                .filter(ClusterClaim::isInDatabase)
                .map(one -> one.place().substring(one.place().lastIndexOf(" of jdbc:")))
                .distinct()
                .count();
    }

    /** The outputs that no command settles: those in the store, Iceberg tables and custom sinks. */
    public List<String> others() {
        return outputs.stream()
                .filter(one -> one.inStore() || (one.isSink() && !isInDatabase(one)))
                .map(OutputTarget::place)
                .toList();
    }

    private static boolean isInDatabase(OutputTarget output) {
        return output.isSink() && output.place().contains(" of jdbc:");
    }
}
