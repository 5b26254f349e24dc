package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.Note;
import io.rondo.formats.shape.Shape;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** A sample of a format without a schema, whose types are guessed from the first rows. */
abstract class GuessedSample<T> extends Sample {
    /** The rows of a file are in memory at once, so long ones are taken in smaller numbers. */
    private static final long MAX_CHARS = 8 << 20;

    private static final int ROWS_TO_MEASURE = 20;

    final Preview.Request request;
    private int rows;
    private long badRows;
    private boolean cut;
    private boolean partial;

    GuessedSample(Preview.Request request) {
        super(request.rowsToShow());
        this.request = request;
    }

    /** The first rows of a file. */
    abstract List<T> read(InputFile file, FileSlice slice, int maxRows) throws IOException;

    /** Whether {@link #read} has just left rows unread, as far as its number of rows does not show that. */
    boolean stoppedEarly() {
        return false;
    }

    /** How many rows {@link #read} has just left out. */
    abstract int badRows();

    /** Takes in rows that {@link #read} has just returned. */
    abstract void take(List<T> rows);

    /** @param allRows whether no other rows exist than those that were taken */
    abstract Shape.Struct guess(boolean allRows, Consumer<Note> notes);

    @Override
    final void add(InputFile file, FileSlice slice) throws IOException {
        int most = Math.max(request.rowsToShow(), request.rowsToGuess().orElse(Preview.USUAL_ROWS_TO_GUESS)) - rows;
        List<T> found = read(file, slice, ROWS_TO_MEASURE);
        if (found.size() >= ROWS_TO_MEASURE || stoppedEarly()) {
            if (request.rowsToGuess().isEmpty()) {
                long fitting =
                        MAX_CHARS * Math.max(1, found.size()) / found.toString().length();
                most = (int) Math.min(most, Math.max(fitting, Math.max(ROWS_TO_MEASURE, request.rowsToShow())));
            }
            found = read(file, slice, most + 1);
        }
        cut = found.size() > most || stoppedEarly();
        found = found.subList(0, Math.min(most, found.size()));
        rows += found.size();
        badRows += badRows();
        take(found);
    }

    @Override
    final boolean wantsMore() {
        return !cut;
    }

    @Override
    final Shape.Struct columns(boolean allFiles, Consumer<Note> notes) {
        partial = cut || !allFiles;
        examples.setExtent(rows + badRows, partial);
        if (partial) {
            notes.accept(Note.notice(String.format(
                    Locale.ROOT,
                    "The types are guessed from the first %,d rows. A job fails at a later value that does not fit.",
                    rows)));
        }
        if (badRows > 0) {
            notes.accept(Note.notice(
                    (badRows == 1 ? "A row does" : badRows + " rows do") + " not fit the columns. A job fails"
                            + " there, unless it sets such rows aside, as with --rejects."));
        }
        return guess(allFiles && !cut, notes);
    }

    @Override
    final boolean isPartial() {
        return partial;
    }
}
