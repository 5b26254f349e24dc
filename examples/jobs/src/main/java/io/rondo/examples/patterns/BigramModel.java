package io.rondo.examples.patterns;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.KeyValue;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the probability of each word after each other. */
public final class BigramModel implements Program {
    record Bigram(String first, String second) {}

    record Share(Bigram bigram, double value) {}

    @Override
    public void define(Plan plan, Args args) {
        var counts = plan.read(KeyValue.text(args.get(0)))
                .flatMapStream(BigramModel::bigrams, Bigram.class)
                .groupBy(bigram -> bigram)
                .count()
                .mapWithKey(Share::new)
                .keyBy(share -> share.bigram().first());
        var totals = counts.byKey().aggregate(sum(Share::value));
        counts.join(totals, (share, total) -> new Share(share.bigram(), share.value() / total))
                .keyBy(share -> share.bigram().first() + " " + share.bigram().second())
                .map(Share::value)
                .write(Text.table(args.get(1)));
    }

    private static Stream<Bigram> bigrams(String text) {
        String[] words = text.split(" ");
        return IntStream.range(1, words.length).mapToObj(i -> new Bigram(words[i - 1], words[i]));
    }
}
