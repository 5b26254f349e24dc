package io.rondo.engine.planned.targets;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.io.NamedColumns;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.WholeFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Warns of the columns in an incremental input's new files that the record lacks. No later run reads their values, so a
 * sender's new column must not pass unseen.
 */
final class UnreadColumns {
    private static final int MAX_FILES = 16;
    /** The members of JSON may be data, and never end. */
    private static final int MAX_COLUMNS = 1_000;

    private static final int MAX_NAMED = 10;

    private UnreadColumns() {}

    /**
     * @param reads the inputs that read the files, each with a record of its own
     * @param mentioned the columns that earlier runs have warned of; it gets the new ones
     */
    static void mention(
            List<Input<?, ?>> reads, List<Found> files, Map<String, String> settings, Set<String> mentioned) {
        List<String> fresh = new ArrayList<>();
        String first = "";
        int tried = Math.min(files.size(), MAX_FILES);
        for (int i = 0; i < tried; i++) {
            Found file = files.get((int) ((long) i * (files.size() - 1) / Math.max(1, tried - 1)));
            List<String> unread = new ArrayList<>(of(reads.get(0), file, settings));
            reads.stream().skip(1).forEach(other -> unread.retainAll(of(other, file, settings)));
            for (String column : unread) {
                if (mentioned.size() < MAX_COLUMNS && mentioned.add(column)) {
                    first = fresh.isEmpty() ? file.file().uri() : first;
                    fresh.add(column);
                }
            }
        }
        if (!fresh.isEmpty()) {
            Warnings.give("Not read, since " + reads.get(0).valueType().getSimpleName() + " has no component for it: "
                    + (fresh.size() == 1 ? "the column " : "the columns ")
                    + String.join(", ", fresh.subList(0, Math.min(fresh.size(), MAX_NAMED)))
                    + (fresh.size() > MAX_NAMED ? " and others" : "") + ", as in " + LocalStorage.readable(first)
                    + ". Once this run has committed, no other says so.");
        }
    }

    private static List<String> of(Input<?, ?> input, Found found, Map<String, String> settings) {
        if (!(input.format() instanceof NamedColumns format)) {
            return List.of();
        }
        FileSlice whole = found.file().whole(WholeFiles.namedCompression(input, settings));
        try (InputFile content = found.storage().open(whole)) {
            return format.unreadColumns(content, whole);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            return List.of(); // the task that reads the file says what is wrong with it
        }
    }
}
