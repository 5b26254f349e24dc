package io.rondo.worker.host;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sizes that JVM options give to the heap, in bytes. */
record HeapOptions(List<String> options) {
    private static final String MAX_RAM = "-XX:MaxRAM=";

    /** The JVM's default for {@code MaxRAMPercentage}. */
    private static final double USUAL_SHARE = 0.25;

    /** Returns the limit that the options set, or else {@link #withRoom} of {@code otherwise}. */
    long limit(long otherwise, LongSupplier machineBytes) {
        return size(JvmFlags.kind("max_heap")).or(() -> share(machineBytes)).orElseGet(() -> withRoom(otherwise));
    }

    /** The part of the machine's memory that the options give to a worker. The JVM's own option for that is being removed. */
    Optional<Long> machine() {
        return size(MAX_RAM).or(() -> size(HeapSizes.MACHINE_OPTION));
    }

    private Optional<Long> share(LongSupplier machineBytes) {
        Optional<Long> memory = size(MAX_RAM);
        return last("-XX:MaxRAMPercentage=(\\d+(?:\\.\\d*)?)")
                .map(found -> Double.parseDouble(found.group(1)) / 100)
                .or(() -> memory.map(given -> USUAL_SHARE))
                .map(share -> (long) (share * memory.orElseGet(machineBytes::getAsLong)));
    }

    /** Raises a limit that is too low for the options' initial heap or young generation. */
    long withRoom(long limit) {
        long heap = Math.max(limit, size(JvmFlags.kind("initial_heap")).orElse(0L));
        long young = size(JvmFlags.kind("young")).orElse(0L);
        return young < heap ? heap : (long) (2.0 * young);
    }

    /** The arithmetic is that of doubles, so that an absurd size stays large instead of overflowing. */
    private Optional<Long> size(String beginning) {
        return last("(?:" + beginning + ")([1-9]\\d*)([kKmMgGtT]?)").map(found -> {
            int power = " kmgt".indexOf(found.group(2).toLowerCase(Locale.ROOT));
            return (long) Math.scalb(Double.parseDouble(found.group(1)), 10 * power);
        });
    }

    private Optional<Matcher> last(String option) {
        return options.stream()
                .map(Pattern.compile(option)::matcher)
                .filter(Matcher::matches)
                .reduce((earlier, later) -> later);
    }
}
