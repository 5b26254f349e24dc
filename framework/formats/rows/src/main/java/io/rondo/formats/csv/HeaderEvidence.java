package io.rondo.formats.csv;

import io.rondo.formats.file.Note;
import java.io.IOException;
import java.util.Optional;

/** What a file shows of its header besides the texts of its cells. Lines count from 1. */
public interface HeaderEvidence {
    /** A file of text shows no more, and begins with a header by convention. */
    HeaderEvidence OF_TEXT = new HeaderEvidence() {
        @Override
        public boolean hasRowsAbove(int line, boolean missesHeader) {
            return false;
        }

        @Override
        public boolean hasNamesBelow(int line) {
            return false;
        }

        @Override
        public Optional<Note.Level> doubtAbout(int line) {
            return Optional.of(Note.Level.WARNING);
        }

        @Override
        public String wayToEarlierLines() {
            return "If the table begins earlier, give the number of lines above it, as in -D rondo.csv=skip=0";
        }
    };

    /** Whether the lines above a table may be more than its title. */
    boolean hasRowsAbove(int line, boolean missesHeader);

    /** Whether the row below a line may name the columns as well. */
    boolean hasNamesBelow(int line);

    /** How to report a header that no texts set apart from the rows; empty if something else does. */
    Optional<Note.Level> doubtAbout(int line) throws IOException;

    /** The advice for a table that begins above the line that was found. */
    String wayToEarlierLines();
}
