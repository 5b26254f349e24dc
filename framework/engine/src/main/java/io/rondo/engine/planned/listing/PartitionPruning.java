package io.rondo.engine.planned.listing;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.planned.analysis.FilterRanges;
import io.rondo.engine.planned.io.NamedColumns;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.TappedInput;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells which directories of an input, such as {@code day=2025-04-07}, can hold no row that the job's filters accept.
 *
 * <p>A file's own column counts in place of its directory. So nothing is pruned until one of the files that would be has shown that it
 * lacks those columns. For one thread.
 */
public final class PartitionPruning {
    /** It prunes nothing. */
    public static final PartitionPruning NONE = new PartitionPruning(null, null, Map.of());

    /** Null if nothing is pruned. */
    private final Input<?, ?> input;

    private final Supplier<Ranges> search;
    private final Map<String, String> settings;

    /** Null until the first partition is met. */
    private Ranges ranges;

    /** For each set of components that directories have given: whether the files lack them. */
    private final Map<Set<Integer>, Boolean> trusted = new HashMap<>();

    private PartitionPruning(Input<?, ?> input, Supplier<Ranges> search, Map<String, String> settings) {
        this.input = input;
        this.search = search;
        this.settings = settings;
    }

    /** An input with rejects is read whole, since the job wants its bad rows. */
    public static PartitionPruning of(JobPlan plan, int number, Map<String, String> settings) {
        InputPlan<?, ?> input = plan.inputs().get(number);
        boolean hasRejects = input.tapped().filter(TappedInput::isReaderTapped).isPresent();
        return input.files()
                .filter(files -> files.format() instanceof NamedColumns && !hasRejects)
                .map(files -> new PartitionPruning(
                        files, () -> FilterRanges.atSubmission(plan, number, any -> false), settings))
                .orElse(NONE);
    }

    /** Whether a file or a directory need not be read. A file may be opened to find that out. */
    public boolean prunes(Found found) {
        String uri = found.file().uri() + (found.file().directory() ? "/" : "");
        if (input == null || !uri.contains("=")) {
            return false;
        }
        ranges = ranges == null ? search.get() : ranges;
        Map<Integer, Ranges.Span> values = new HashMap<>(((NamedColumns) input.format()).directoryValues(uri));
        values.keySet().retainAll(ranges.components().stream().boxed().toList());
        if (values.isEmpty() || ranges.mayHoldAny(component -> values.getOrDefault(component, Ranges.Span.UNKNOWN))) {
            return false;
        } else if (!trusted.containsKey(values.keySet())
                && !found.file().directory()
                && found.file().length() > 0) {
            lacks(found, values.keySet())
                    .ifPresent(lacks -> trusted.put(Set.copyOf(values.keySet()), lacks && !namesColumnTwice(uri)));
        }
        return trusted.getOrDefault(values.keySet(), false);
    }

    /** The inner directory counts then, so the outer one says nothing. */
    private static boolean namesColumnTwice(String uri) {
        List<String> names = Arrays.stream(uri.toLowerCase(Locale.ROOT).split("/"))
                .filter(name -> name.contains("="))
                .map(name -> name.substring(0, name.indexOf('=')))
                .toList();
        return Set.copyOf(names).size() < names.size();
    }

    /** Empty if the file cannot tell. The task that reads it then says what is wrong with it. */
    private Optional<Boolean> lacks(Found found, Set<Integer> components) {
        FileSlice whole = found.file().whole(WholeFiles.namedCompression(input, settings));
        try (InputFile content = found.storage().open(whole)) {
            return Optional.of(!((NamedColumns) input.format()).hasOwnColumn(content, whole, components));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return Optional.empty();
        }
    }
}
