package io.rondo.engine.planned.physical;

import io.rondo.engine.planned.stage.JobLimits;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/**
 * What each task of a stage reads, as a planning task has chosen it by the sizes of its shuffles.
 *
 * <p>The segments of the streamed shuffle are lined up by partition, and within one by sender. That line is cut into a piece of about
 * equal weight for each task that is needed, so neighbouring light partitions share a task. Where the rows of a key need not meet, a cut
 * may fall inside a partition that is heavier than a piece. Each task of a join reads the other side's partitions whole. That is right for
 * the joins which make nothing of that side's rows without a match.
 *
 * @param streamed the id of the shuffle whose partitions may be cut, and from which no table is built
 * @param cuts where each task begins, and where the last ends; empty if each has its own partition. Further tasks read nothing.
 */
public record Shares(int streamed, List<Cut> cuts) {
    /** Up to this many times the mean weight of the others, a partition is no reason to cut. */
    private static final double HEAVY = 1.5;

    private static final long LEAST_WEIGHT = 1 << 20;
    private static final long USUAL_WEIGHT = 32 << 20;

    /** A task asks each worker once for each of its partitions. */
    private static final int MAX_PARTITIONS = 32;

    /** @param sender counts the tasks of all stages that send the shuffle */
    public record Cut(int partition, int sender) {}

    /** The segments that a range of senders has left in a partition. */
    public record Part(int partition, int fromSender, int toSender) {
        public static Part whole(int partition) {
            return new Part(partition, 0, Integer.MAX_VALUE);
        }

        public boolean isWhole() {
            return equals(whole(partition));
        }
    }

    /**
     * The number of tasks for rows of some weight. It falls below the usual one only for very little, since the code after a shuffle may be
     * costly, and rises above it only for much, since each task leaves a file.
     *
     * @param usual what the size of the input suggests
     */
    public static int tasksFor(long weight, int usual, int partitions) {
        long wanted = Math.max(Math.min(usual, weight / LEAST_WEIGHT), weight / USUAL_WEIGHT + 1);
        return (int) Math.min(partitions, Math.max(wanted, (partitions - 1) / MAX_PARTITIONS + 1));
    }

    /**
     * @param bySender the weight of each partition of the streamed side, for all senders or for evenly spaced ones
     * @param others that of each partition of the other side
     * @param cutsKeys whether a partition may be cut
     */
    public static Shares of(
            int streamed, NavigableMap<Integer, long[]> bySender, long[] others, int tasks, boolean cutsKeys) {
        long[] weights = others.clone();
        bySender.values().forEach(sent -> Arrays.setAll(weights, partition -> weights[partition] + sent[partition]));
        long total = Arrays.stream(weights).sum();
        double mean = (double) total / tasks;
        if (tasks == weights.length
                && (!cutsKeys
                        || Arrays.stream(weights)
                                .allMatch(weight -> weight * (tasks - 1.0) <= HEAVY * (total - weight)))) {
            return new Shares(streamed, List.of());
        }
        List<Cut> cuts = new ArrayList<>(List.of(new Cut(0, 0)));
        long before = 0;
        for (int partition = 0; partition < weights.length; before += weights[partition++]) {
            long own = weights[partition] - others[partition];
            // Each piece would read the other side's part again.
            boolean divides = cutsKeys && weights[partition] > mean && own > others[partition];
            while (cuts.size() < tasks && cuts.size() * mean < before + weights[partition]) {
                double fraction = (cuts.size() * mean - before) / weights[partition];
                cuts.add(
                        divides
                                ? within(partition, fraction * own, bySender)
                                : new Cut(partition + (int) Math.round(fraction), 0));
            }
        }
        cuts.add(new Cut(weights.length, 0));
        Shares shares = new Shares(streamed, cuts.stream().distinct().toList());
        return shares.encode().length <= JobLimits.MAX_CHOICE_BYTES ? shares : new Shares(streamed, List.of());
    }

    /** The cut between two senders that comes nearest to a weight. */
    private static Cut within(int partition, double weight, NavigableMap<Integer, long[]> bySender) {
        long before = 0;
        for (Map.Entry<Integer, long[]> sender : bySender.entrySet()) {
            long own = sender.getValue()[partition];
            if (before + own / 2.0 > weight) {
                return new Cut(partition, before == 0 ? 0 : sender.getKey());
            }
            before += own;
        }
        return new Cut(partition + 1, 0);
    }

    /** What a task reads of one of its shuffles. */
    public List<Part> partsOf(int task, Shuffle shuffle) {
        if (cuts.isEmpty()) {
            return List.of(Part.whole(task));
        } else if (task + 1 >= cuts.size()) {
            return List.of();
        }
        Cut from = cuts.get(task);
        Cut to = cuts.get(task + 1);
        List<Part> parts = new ArrayList<>();
        for (int partition = from.partition; partition <= to.partition; partition++) {
            var part = new Part(
                    partition,
                    partition == from.partition ? from.sender : 0,
                    partition == to.partition ? to.sender : Integer.MAX_VALUE);
            if (part.fromSender < part.toSender) {
                parts.add(shuffle.id() == streamed ? part : Part.whole(partition));
            }
        }
        return parts;
    }

    public byte[] encode() {
        ByteOutput out = new ByteOutput(64);
        out.writeLength(streamed);
        for (Cut cut : cuts) {
            out.writeLength(cut.partition);
            out.writeLength(cut.sender);
        }
        return Arrays.copyOf(out.bytes, out.position);
    }

    public static Shares decode(byte[] choice) {
        ByteInput in = new ByteInput().reset(choice, 0, choice.length);
        int streamed = in.readLength();
        List<Cut> cuts = new ArrayList<>();
        while (in.position < choice.length) {
            cuts.add(new Cut(in.readLength(), in.readLength()));
        }
        return new Shares(streamed, cuts);
    }
}
