package io.rondo.jobmaster.client.protocol;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Map outputs of a stage at a worker, with one bit for each: a list of a million ids does not fit into a message.
 *
 * @param attempt the number that the attempts have in common
 * @param maps the numbers of the tasks, as {@link BitSet#toByteArray} encodes them
 */
public record HeldOutputs(String job, int attempt, byte[] maps, int stage) {
    /** @param outputs ids of the attempts that made them */
    public static List<HeldOutputs> of(Collection<AttemptId> outputs) {
        Map<AttemptId, BitSet> tasks = new TreeMap<>();
        for (AttemptId id : outputs) {
            AttemptId first = new AttemptId(id.job(), id.stage(), 0, id.attempt());
            tasks.computeIfAbsent(first, same -> new BitSet()).set(id.task());
        }
        List<HeldOutputs> held = new ArrayList<>();
        tasks.forEach((first, maps) ->
                held.add(new HeldOutputs(first.job(), first.attempt(), maps.toByteArray(), first.stage())));
        return held;
    }
}
