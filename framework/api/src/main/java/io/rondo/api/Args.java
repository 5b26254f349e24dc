package io.rondo.api;

import io.rondo.plan.args.TrackedWords;
import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The words a job was submitted with. */
public record Args(List<String> words) {
    public Args {
        words = words instanceof TrackedWords ? words : Collections.unmodifiableList(words);
    }

    /** How many words there are. */
    public int size() {
        return words.size();
    }

    /**
     * The word at an index from 0.
     *
     * @throws IllegalPlan if there are fewer words, with a message for the user
     */
    public String get(int index) {
        if (index >= words.size()) {
            throw new IllegalPlan("The program wants at least " + (index + 1) + " argument" + (index == 0 ? "" : "s")
                    + ", but there " + (words.size() == 1 ? "is 1" : "are " + words.size()) + ".");
        }
        return words.get(index);
    }

    /** The word at an index from 0; empty if there are fewer words. */
    public Optional<String> optional(int index) {
        return index < words.size() ? Optional.of(words.get(index)) : Optional.empty();
    }

    /**
     * The word at an index from 0 as a whole number.
     *
     * @throws IllegalPlan if there are fewer words, or if this one is no whole number
     */
    public long number(int index) {
        try {
            return Long.parseLong(get(index));
        } catch (NumberFormatException e) {
            throw new IllegalPlan("Argument " + (index + 1) + " must be a whole number, not " + get(index) + ".", e);
        }
    }

    /**
     * The value of a required parameter, which is given as {@code --name=value}. For a boolean, {@code --name} means true.
     * If a program reads named parameters, an unknown one is refused. So it is for a workflow whose names are constants.
     *
     * @param type String, Boolean, Integer, Long, Double, BigDecimal, LocalDate, YearMonth, Instant, Duration, ZoneId or an enum
     * @throws IllegalPlan if the parameter is missing, repeated or not of the type, with a usage message
     */
    public <T> T named(String name, Class<T> type) {
        return new Parameter<>(name, type).in(words, true).orElseThrow();
    }

    /** Like {@link #named(String, Class)}, with a default, which may be null. */
    public <T> T named(String name, Class<T> type, T otherwise) {
        return new Parameter<>(name, type).in(words, false).orElse(otherwise);
    }

    /** The words that do not begin with {@code --}, so that their indexes do not depend on the named parameters. */
    public Args positional() {
        List<String> all = Parameter.untracked(words);
        int[] indexes = IntStream.range(0, all.size())
                .filter(i -> !all.get(i).startsWith("--"))
                .toArray();
        return new Args(new AbstractList<>() {
            @Override
            public String get(int index) {
                return words.get(indexes[index]);
            }

            @Override
            public int size() {
                return indexes.length;
            }
        });
    }
}
