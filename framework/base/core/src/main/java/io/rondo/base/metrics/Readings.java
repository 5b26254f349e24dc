package io.rondo.base.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects the values of one scrape. Names follow Prometheus' conventions: seconds and bytes, and {@code _total} at
 * the end of a counter. Not thread-safe.
 */
public final class Readings {
    private final List<Reading> all;
    private final Map<String, String> labels;

    /** The types of Prometheus. */
    public enum Type {
        GAUGE,
        COUNTER,
        HISTOGRAM
    }

    /**
     * One series.
     *
     * @param value of a histogram, the sum
     * @param buckets of a histogram, the count for each of {@link LatencyHistogram#BOUNDS}; otherwise empty
     */
    public record Reading(
            Type type, String name, String help, Map<String, String> labels, double value, List<Long> buckets) {}

    public Readings() {
        this(new ArrayList<>(), Map.of());
    }

    private Readings(List<Reading> all, Map<String, String> labels) {
        this.all = all;
        this.labels = labels;
    }

    /** A view that adds a label to its values. A label has few values: never a job, or a text that a caller chose. */
    public Readings with(String label, String value) {
        Map<String, String> more = new TreeMap<>(labels);
        more.put(label, value);
        return new Readings(all, more);
    }

    /** The same with a constant's name in lower case. */
    public Readings with(String label, Enum<?> value) {
        return with(label, value.name().toLowerCase(Locale.ROOT));
    }

    public void gauge(String name, String help, double value) {
        all.add(new Reading(Type.GAUGE, name, help, labels, value, List.of()));
    }

    public void gauge(String name, String help, long value) {
        gauge(name, help, (double) value);
    }

    /** Adds a gauge that is 1 or 0. */
    public void flag(String name, String help, boolean value) {
        gauge(name, help, value ? 1 : 0);
    }

    public void counter(String name, String help, double value) {
        all.add(new Reading(Type.COUNTER, name, help, labels, value, List.of()));
    }

    public void counter(String name, String help, long value) {
        counter(name, help, (double) value);
    }

    public void histogram(String name, String help, LatencyHistogram times) {
        all.add(new Reading(Type.HISTOGRAM, name, help, labels, times.seconds(), times.counts()));
    }

    /** What was added through any view. */
    public List<Reading> all() {
        return List.copyOf(all);
    }
}
