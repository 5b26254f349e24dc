package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;

/** Takes one column of a CSV file whose fields hold commas and quotes. */
public final class QuotedCsv implements Program {
    record Note(String text) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Csv.rows(args.get(0), Note.class)).map(Note::text).write(Text.values(args.get(1)));
    }
}
