package io.rondo.examples.patterns;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.formats.Csv;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Trains a Bloom filter with the known users, and keeps the visits that pass it. */
public final class BloomFilter implements Program {
    private static final int BITS = 1 << 16;

    record Visit(String user, String page) {}

    record User(String name) {}

    @Override
    public void define(Plan plan, Args args) {
        var trained = plan.read(Csv.rows(args.get(1), User.class))
                .map(user -> bits(user.name()))
                .groupBy(bits -> "all")
                .fold(BloomFilter::union)
                .lookup();
        plan.read(Csv.rows(args.get(0), Visit.class))
                .filter(visit -> hashes(visit.user()).allMatch(trained.get("all")::get))
                .keyBy(Visit::user)
                .map(Visit::page)
                .write(Text.table(args.get(2)));
    }

    private static IntStream hashes(String name) {
        return new SplittableRandom(name.hashCode()).ints(3, 0, BITS);
    }

    private static BitSet bits(String name) {
        return hashes(name).collect(BitSet::new, BitSet::set, BitSet::or);
    }

    private static BitSet union(BitSet one, BitSet other) {
        one.or(other);
        return one;
    }
}
