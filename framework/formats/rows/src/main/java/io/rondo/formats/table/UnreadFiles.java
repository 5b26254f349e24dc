package io.rondo.formats.table;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.executed.io.SplitReader.Opener;
import io.rondo.formats.preview.Preview;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The files of a table that no earlier run has read. The table's columns are those of all its files, so one of them may lack some. */
public record UnreadFiles(List<FileSlice> files, Opener opener, Preview.Request request) {
    /** The columns of the first file that has one of these. */
    public Optional<List<String>> columnsOfFirstWith(List<String> names) throws IOException {
        for (FileSlice file : files) {
            List<String> own = Preview.of(List.of(file), opener, request)
                    .findings()
                    .columns()
                    .names();
            if (!Collections.disjoint(own, names)) {
                return Optional.of(own);
            }
        }
        return Optional.empty();
    }
}
