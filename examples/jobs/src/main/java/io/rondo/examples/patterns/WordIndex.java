package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.KeyValue;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;

/** Lists the documents of each word: an inverted index. */
public final class WordIndex implements Program {
    record Posting(String document, String word) {}

    @Override
    public void define(Plan plan, Args args) {
        plan.read(KeyValue.text(args.get(0)))
                .flatMap(text -> text.split(" "))
                .mapWithKey(Posting::new)
                .distinct()
                .keyBy(Posting::word)
                .map(Posting::document)
                .byKey()
                .sortedBy(document -> document)
                .mapGroups(documents -> String.join(" ", documents))
                .write(Text.table(args.get(1)));
    }
}
