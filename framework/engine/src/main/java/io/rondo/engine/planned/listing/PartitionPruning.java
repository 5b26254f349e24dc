package io.rondo.engine.planned.listing;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.storage.Storage;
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
import java.util.stream.Collectors;

/**
 * Tells which directories of an input, such as {@code day=2025-04-07}, can hold no row that the job's filters accept.
 *
 * <p>A file's own column counts in place of its directory, and opening each file to find out would cost what pruning saves. So the first and
 * the last partition stand for all, which also covers a table whose writer has changed its habit once. For one thread.
 */
public final class PartitionPruning {
    /** It prunes nothing. */
    public static final PartitionPruning NONE = new PartitionPruning(null, null, Map.of());

    /** After so many directories with partitions, the others are taken to be alike. */
    private static final int MAX_EXAMINED = 4;

    /** A link may lead back to a directory above it. */
    private static final int MAX_DEPTH = 8;

    /** Null if nothing is pruned. */
    private final Input<?, ?> input;

    private final Supplier<Ranges> search;
    private final Map<String, String> settings;

    /** Null until the first partition is met. */
    private Ranges ranges;

    private boolean trusted = true;
    private int examined;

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

    /** Those that need not be read, among the entries of a directory or the files of the input. */
    public Set<Found> among(List<Found> entries) {
        List<Found> partitions = input == null
                ? List.of()
                : entries.stream().filter(entry -> !valuesOf(entry).isEmpty()).toList();
        Set<Found> excluded = partitions.stream().filter(this::excludes).collect(Collectors.toSet());
        if (!excluded.isEmpty() && trusted && examined++ < MAX_EXAMINED) {
            trusted =
                    outermostFile(partitions, false, 0).map(this::lacksColumns).orElse(true)
                            && outermostFile(partitions, true, 0)
                                    .map(this::lacksColumns)
                                    .orElse(true);
        }
        return trusted ? excluded : Set.of();
    }

    /** What its directories say of the components that the filters test. */
    private Map<Integer, Ranges.Span> valuesOf(Found found) {
        String uri = found.file().uri() + (found.file().directory() ? "/" : "");
        if (!uri.contains("=")) {
            return Map.of();
        }
        ranges = ranges == null ? search.get() : ranges;
        Map<Integer, Ranges.Span> values = new HashMap<>(ranges.isAll() ? Map.of() : format().directoryValues(uri));
        values.keySet().retainAll(ranges.components().stream().boxed().toList());
        return values;
    }

    private NamedColumns format() {
        return (NamedColumns) input.format();
    }

    private boolean excludes(Found found) {
        Map<Integer, Ranges.Span> values = valuesOf(found);
        return !ranges.mayHoldAny(component -> values.getOrDefault(component, Ranges.Span.UNKNOWN));
    }

    /** The first or the last file at or below some entries that is not empty. */
    private static Optional<Found> outermostFile(List<Found> entries, boolean last, int depth) {
        Optional<Found> file = Optional.empty();
        for (int i = 0; i < entries.size() && file.isEmpty() && depth < MAX_DEPTH; i++) {
            Found entry = entries.get(last ? entries.size() - 1 - i : i);
            file = entry.file().directory()
                    ? outermostFile(childrenOf(entry), last, depth + 1)
                    : Optional.of(entry).filter(found -> found.file().length() > 0);
        }
        return file;
    }

    private static List<Found> childrenOf(Found directory) {
        Storage storage = directory.storage();
        try {
            return storage.list(directory.file().uri()).stream()
                    .filter(child -> !InputFiles.hidden(storage.name(child)))
                    .map(child -> new Found(storage, child))
                    .toList();
        } catch (IOException e) {
            return List.of(); // the listing says so, if the job needs the directory
        }
    }

    /** Of two directories with one name, the inner one counts, so the outer one says nothing. */
    private boolean lacksColumns(Found file) {
        List<String> names = Arrays.stream(
                        file.file().uri().toLowerCase(Locale.ROOT).split("/"))
                .filter(name -> name.contains("="))
                .map(name -> name.substring(0, name.indexOf('=')))
                .toList();
        return Set.copyOf(names).size() == names.size() && !hasOwnColumn(file);
    }

    private boolean hasOwnColumn(Found found) {
        FileSlice whole = found.file().whole(WholeFiles.namedCompression(input, settings));
        try (InputFile content = found.storage().open(whole)) {
            return format().hasOwnColumn(content, whole, valuesOf(found).keySet());
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return false; // a task says what is wrong with the file, if the job needs it
        }
    }
}
