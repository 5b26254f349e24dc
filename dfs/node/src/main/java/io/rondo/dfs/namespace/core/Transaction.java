package io.rondo.dfs.namespace.core;

import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A job's outputs in the store, from the reservation until all leftovers are deleted.
 *
 * <pre>
 * from                        to         by the request
 * unknown                     reserved   Reserve, unless a Finish has come first
 * reserved                    ready      Prepare of the last output without a vote
 * ready                       published  Publish, if its guard makes the job's decision
 * reserved, ready, published  finished   Finish
 * </pre>
 *
 * @param held whether the record of its publication was skipped; its chunks then stay until a person has looked at that
 */
record Transaction(
        String id,
        List<Target> outputs,
        List<PreparedOutput> prepared,
        boolean published,
        boolean finished,
        String owner,
        boolean held)
        implements Keyed<String> {
    Transaction {
        outputs = List.copyOf(outputs);
        prepared = List.copyOf(prepared);
    }

    @Override
    public String key() {
        return id;
    }

    static Transaction reserved(String id, List<Target> outputs, String owner) {
        return new Transaction(id, outputs, List.of(), false, false, owner, false);
    }

    /** Adds an output's vote, or replaces its earlier one. */
    Transaction with(PreparedOutput vote) {
        List<PreparedOutput> votes = new ArrayList<>(prepared);
        votes.removeIf(before -> before.place().equals(vote.place()));
        votes.add(vote);
        return new Transaction(id, outputs, votes, published, finished, owner, held);
    }

    Transaction asPublished() {
        return new Transaction(id, outputs, prepared, true, finished, owner, held);
    }

    Transaction asFinished() {
        return new Transaction(id, outputs, prepared, published, true, owner, held);
    }

    Transaction held(boolean now) {
        return new Transaction(id, outputs, prepared, published, finished, owner, now);
    }

    /**
     * The vote of an output.
     *
     * @param number for an output that adds to a directory or is one file: the key of its manifest in {@link Unsealing}, which no inode
     *     has; else 0
     * @param listed whether all parts of that manifest are journaled
     */
    record PreparedOutput(
            String path, List<ChunkRef> manifest, int files, long bytes, int directories, long number, boolean listed) {
        StorePath place() {
            return StorePath.known(path);
        }

        PreparedOutput asListed() {
            return new PreparedOutput(path, manifest, files, bytes, directories, number, true);
        }
    }

    /** The vote whose manifest has this key, while it may still be published. */
    Optional<PreparedOutput> adding(long number) {
        return prepared.stream()
                .filter(vote -> !published && !finished && vote.number() == number)
                .findFirst();
    }

    List<StorePath> places() {
        return outputs.stream().map(output -> StorePath.known(output.path())).toList();
    }

    Optional<PreparedOutput> vote(StorePath output) {
        return prepared.stream().filter(vote -> vote.place().equals(output)).findFirst();
    }

    boolean hasPublished(List<ChunkRef> manifest) {
        return published && prepared.stream().anyMatch(vote -> vote.manifest().equals(manifest));
    }

    /** Without the output of this manifest, which was removed. */
    Transaction withoutManifest(List<ChunkRef> manifest) {
        List<PreparedOutput> left = prepared.stream()
                .filter(vote -> !vote.manifest().equals(manifest))
                .toList();
        return new Transaction(id, outputs, left, published, finished, owner, held);
    }

    boolean ready() {
        return places().stream().allMatch(output -> vote(output).isPresent());
    }
}
