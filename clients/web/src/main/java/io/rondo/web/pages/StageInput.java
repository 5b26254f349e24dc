package io.rondo.web.pages;

import static io.rondo.base.text.Quantities.count;
import static io.rondo.base.text.Quantities.decimal;

import io.rondo.base.text.Quantities;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import io.rondo.jobmaster.client.protocol.StageDescription.Feed;
import io.rondo.jobmaster.client.protocol.StageKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What one stage gets from another: an edge of the graph.
 *
 * @param unused whether a join's strategy has left it out
 * @param amounts the records and the bytes that finished tasks have sent, in words; empty if they are not known
 */
record StageInput(ShownStage from, ShownStage to, Kind kind, boolean unused, List<String> amounts) {
    /** The ways of drawing an edge. */
    enum Kind {
        SHUFFLE("shuffle: each task reads its partition"),
        BROADCAST("broadcast: each task reads all"),
        CHOICE("waits for the choice of a strategy, of key ranges or of partitions");

        final String meaning;

        Kind(String meaning) {
            this.meaning = meaning;
        }
    }

    /** @param stages all of the job's, by their numbers */
    static List<StageInput> of(ShownStage to, Map<Integer, ShownStage> stages) {
        return Stream.concat(to.spec().reads().stream(), to.spec().awaits().stream())
                .distinct()
                .map(number -> between(stages.get(number), to, stages))
                .toList();
    }

    private static StageInput between(ShownStage from, ShownStage to, Map<Integer, ShownStage> stages) {
        int sender = from.spec().number();
        Kind kind = to.spec().reads().contains(sender)
                ? Kind.SHUFFLE
                : from.spec().kind() == StageKind.PLAN ? Kind.CHOICE : Kind.BROADCAST;
        List<Feed> feeds = to.spec().described().feeds().stream()
                .filter(feed -> feed.stage() == sender)
                .toList();
        List<Feed> taken = feeds.stream()
                .filter(feed -> !stages.containsKey(feed.unless())
                        || stages.get(feed.unless()).skipped())
                .toList();
        // The side that was not broadcast may still be read for its keys.
        boolean replaced = !feeds.isEmpty()
                && to.profile().counter(CounterNames.KEY_FILTERS) == 0
                && taken.isEmpty()
                && feeds.stream().allMatch(feed -> stages.get(feed.unless()).begun());
        boolean unused = from.skipped() || to.skipped() || replaced;
        return new StageInput(from, to, kind, unused, unused ? List.of() : amounts(from, taken));
    }

    private static List<String> amounts(ShownStage from, List<Feed> feeds) {
        long records = 0;
        long bytes = 0;
        for (Feed feed : feeds) {
            if (!from.profile().counters().containsKey(ShuffleCounters.records(feed.shuffle()))) {
                return List.of();
            }
            records += from.profile().counter(ShuffleCounters.records(feed.shuffle()));
            bytes += from.profile().counter(ShuffleCounters.bytes(feed.shuffle()));
        }
        return feeds.isEmpty() ? List.of() : List.of(records(records), Quantities.bytes(bytes));
    }

    /** Short enough for a label. */
    private static String records(long records) {
        if (records < 1_000_000) {
            return count(records, "record");
        }
        return (records < 1_000_000_000 ? decimal(records / 1e6) + "M" : decimal(records / 1e9) + "G") + " records";
    }

    /** Such as {@code shuffle from map: 10 records, 2 KiB}. */
    String text() {
        return style() + " from " + from.spec().name()
                + (unused ? ": not used" : amounts.isEmpty() ? "" : ": " + String.join(", ", amounts));
    }

    /** Its class in {@code pages.css}. */
    String style() {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
