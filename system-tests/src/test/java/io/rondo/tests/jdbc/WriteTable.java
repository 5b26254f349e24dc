package io.rondo.tests.jdbc;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.jdbc.Jdbc;

/** Counts words into a table. */
public final class WriteTable implements Program {
    record Word(String word, long occurrences) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(0)))
                .flatMap(line -> line.split(" "))
                .groupBy(word -> word)
                .count()
                .mapWithKey(Word::new)
                .write(Jdbc.database(args.get(1)).table("words", Word.class));
    }
}
