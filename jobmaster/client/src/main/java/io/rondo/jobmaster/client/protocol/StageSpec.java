package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.stage.JobLimits;
import java.util.List;
import java.util.Optional;

/**
 * A stage as the master knows it. Its tasks leave a map output at their worker if another stage reads or awaits it,
 * unless it is a planning stage.
 *
 * @param number see {@link StageKind}
 * @param steps the names of its steps, for display: {@code read, map, fold}
 * @param listedReads the stages of whose map outputs each task fetches a partition; it may start before they are complete
 * @param listedAwaits the stages that must be complete before a task starts: planning stages, and those whose map outputs
 *     each task may fetch as a whole
 * @param writes whether its tasks may write to the job's outputs, and so end with a manifest
 * @param description empty if the client made none, or the submission had no room for it
 * @param packed takes the place of both lists if the submission had no room for them
 */
public record StageSpec(
        int number,
        String steps,
        int tasks,
        List<Integer> listedReads,
        List<Integer> listedAwaits,
        boolean writes,
        Optional<StageDescription> description,
        Optional<PackedInputs> packed) {
    public static final int MAX_STAGES = JobLimits.MAX_STAGES;

    public StageSpec(
            int number,
            String steps,
            int tasks,
            List<Integer> reads,
            List<Integer> awaits,
            boolean writes,
            Optional<StageDescription> description) {
        this(number, steps, tasks, reads, awaits, writes, description, Optional.empty());
    }

    /** A stage without a description. */
    public StageSpec(int number, String steps, int tasks, List<Integer> reads, List<Integer> awaits, boolean writes) {
        this(number, steps, tasks, reads, awaits, writes, Optional.empty());
    }

    /** The stages that it reads, whether they are listed or packed. */
    public List<Integer> reads() {
        return packed.isPresent() ? PackedInputs.unpack(packed.get().reads()) : listedReads;
    }

    /** The same for those that it awaits. */
    public List<Integer> awaits() {
        return packed.isPresent() ? PackedInputs.unpack(packed.get().awaits()) : listedAwaits;
    }

    /** The same stage in fewer bytes, if it has many inputs. */
    StageSpec packing() {
        PackedInputs inputs = new PackedInputs(PackedInputs.pack(reads()), PackedInputs.pack(awaits()));
        return inputs.isShorterThan(listedReads.size() + listedAwaits.size())
                ? new StageSpec(number, steps, tasks, List.of(), List.of(), writes, description, Optional.of(inputs))
                : this;
    }

    /** The same stage without anything that is only shown. */
    StageSpec bare() {
        return new StageSpec(number, "", tasks, listedReads, listedAwaits, writes, Optional.empty(), packed);
    }

    public StageKind kind() {
        return StageKind.of(number);
    }

    /** As in the names of its attempts: {@code reduce2}. */
    public String name() {
        return StageKind.nameOf(number);
    }

    /** Its description, or one without steps. */
    public StageDescription described() {
        return description.orElse(StageDescription.NONE);
    }

    /** Its name and what it does: {@code map2 (read orders.csv → top, Sales.java:22-26)}. */
    public String label() {
        return described().steps().isEmpty()
                ? name()
                : name() + " (" + described().summary() + ")";
    }

    /** The same stage, whose tasks end with a manifest. */
    public StageSpec writing() {
        return new StageSpec(number, steps, tasks, listedReads, listedAwaits, true, description, packed);
    }

    /** The same stage with at most this many steps in its description, or without one for 0. */
    StageSpec withSteps(int max) {
        return new StageSpec(
                number,
                steps,
                tasks,
                listedReads,
                listedAwaits,
                writes,
                max == 0 ? Optional.empty() : description.map(all -> all.limitedTo(max)),
                packed);
    }

    /** The stages of a job with one shuffle, or with none if there are no reduces. */
    public static List<StageSpec> mapReduce(int maps, int reduces) {
        StageSpec map = new StageSpec(StageKind.MAP.stage(), "", maps, List.of(), List.of(), reduces == 0);
        return reduces == 0
                ? List.of(map)
                : List.of(
                        map,
                        new StageSpec(StageKind.REDUCE.stage(), "", reduces, List.of(map.number()), List.of(), true));
    }
}
