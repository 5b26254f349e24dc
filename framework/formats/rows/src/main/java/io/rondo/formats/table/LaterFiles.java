package io.rondo.formats.table;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.executed.io.SplitReader.Opener;
import io.rondo.formats.file.Note;
import io.rondo.formats.preview.Preview;
import io.rondo.formats.row.BadValue;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.util.List;

/** Adds to a sample's columns those that only the files after it have. The sample's columns keep their types. For one thread. */
final class LaterFiles {
    private final Preview.Findings sample;
    private final Opener opener;
    private final Preview.Request request;
    private Schema schema;

    LaterFiles(Preview.Findings sample, Opener opener, Preview.Request request) {
        this.sample = sample;
        this.opener = opener;
        this.request = request;
        this.schema = new Schema(sample.columns().members(), sample.guessed());
    }

    Schema schema() {
        return schema;
    }

    /** Throws {@link IllegalPlan} if a column of the file would be lost. */
    void add(FileSlice file) throws IOException {
        if (request.part().isEmpty()) {
            sample.layout().confirm(file, opener, request);
        }
        if (sample.guessed() && hasKnownNames(file)) { // a guess takes far longer than a look at the names
            return;
        }
        Preview.Findings own = Preview.of(List.of(file), opener, sample.layout().forOtherFiles(request))
                .findings();
        if (own.layout().equals(sample.layout())
                && own.notes().stream().noneMatch(note -> note.level() == Note.Level.REFUSAL)
                && !Shapes.twins(schema.members(), own.columns().members()).isEmpty()) {
            schema = Shapes.withMembers(
                    schema, Shapes.extended(schema.members(), own.columns().members(), true));
            sample.examples().addColumnsOf(own.examples());
            if (!sample.guessed()) {
                return;
            }
        }
        List<String> others = unreadColumns(file);
        if (!others.isEmpty()) {
            throw new IllegalPlan("The file " + file.uri() + " has the column " + others.get(0)
                    + ", which the files of the sample lack, and cannot be read as they are. Read it apart.");
        }
    }

    private boolean hasKnownNames(FileSlice file) throws IOException {
        try {
            return unreadColumns(file).isEmpty();
        } catch (BadValue | UnreadableInput lacksColumn) {
            return false;
        }
    }

    private List<String> unreadColumns(FileSlice file) throws IOException {
        try (InputFile opened = opener.open(file)) {
            return sample.layout().input(schema.rowClass()).unreadColumns(opened, file);
        }
    }
}
