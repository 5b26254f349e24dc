package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.KeyValue;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;

/** Weighs each word of each document by TF-IDF: a chain of shuffles in one job. */
public final class TfIdf implements Program {
    record Term(String document, String word) {}

    record Weight(Term term, double value) {
        Weight times(double factor) {
            return new Weight(term, value * factor);
        }
    }

    @Override
    public void define(Plan plan, Args args) {
        var documents = plan.read(KeyValue.text(args.get(0)));
        var total = documents.groupBy(text -> "all").count().lookup();
        var words = documents.flatMap(text -> text.split(" "));
        var frequencies = words.mapWithKey(Term::new)
                .groupBy(term -> term)
                .count()
                .mapWithKey(Weight::new)
                .keyBy(weight -> weight.term().document())
                .join(words.byKey().count(), (weight, length) -> weight.times(1.0 / length))
                .keyBy(weight -> weight.term().word());
        var rarities = frequencies.byKey().count().map(having -> Math.log((double) total.get("all") / having));
        frequencies
                .join(rarities, Weight::times)
                .keyBy(weight -> weight.term().document() + " " + weight.term().word())
                .map(Weight::value)
                .write(Text.table(args.get(1)));
    }
}
