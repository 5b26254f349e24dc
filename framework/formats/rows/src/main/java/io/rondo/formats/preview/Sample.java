package io.rondo.formats.preview;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.Note;
import io.rondo.formats.shape.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Collects the columns and the first rows of files in one format. */
abstract class Sample {
    /** The first rows, with their values by column. */
    final List<Map<String, Object>> shown = new ArrayList<>();

    final Examples examples = new Examples();

    private final int rowsToShow;

    Sample(int rowsToShow) {
        this.rowsToShow = rowsToShow;
    }

    /** Looks at a file that is not empty. */
    abstract void add(InputFile file, FileSlice slice) throws Exception;

    /** Whether another file would add anything. */
    abstract boolean wantsMore();

    /** @param allFiles whether each file was added */
    abstract Shape.Struct columns(boolean allFiles, Consumer<Note> notes);

    /** Whether {@link #columns} has guessed the types from only some of the rows. */
    boolean isPartial() {
        return false;
    }

    /** How the first file is laid out, in words; empty if the format has one way only. */
    String dialect() {
        return "";
    }

    abstract TableLayout layout();

    /** The Java expression for an input of the record {@code Row}, given that for its path. */
    abstract String input(String path);

    /** The classes that {@link #input} names. */
    abstract List<Class<?>> imports();

    /** What follows the call of {@code plan.read}. */
    String afterRead() {
        return "";
    }

    /** Whether a reader takes the columns that a file lacks from the names of its directories. */
    boolean readsDirectories() {
        return true;
    }

    final boolean showsMore() {
        return shown.size() < rowsToShow;
    }
}
