package io.rondo.api;

/**
 * A batch job, whose {@link #define} method says what to read, how to transform it and where to write it. This program
 * keeps the lines that contain a word:
 *
 * <pre>{@code
 * public final class Grep implements Program {
 *     public void define(Plan plan, Args args) {
 *         String word = args.get(2);
 *         plan.read(Text.lines(args.get(0))).filter(line -> line.contains(word)).write(Text.values(args.get(1)));
 *     }
 * }
 * }</pre>
 *
 * <p>Run it with {@code bin/submit Grep.java logs errors ERROR}. From Java, call {@code run(Grep.class, args)} on
 * {@code Rondo.embedded()}, which needs the artifact {@code rondo-minicluster}. The class needs a constructor without
 * parameters.
 */
@FunctionalInterface
public interface Program {
    /**
     * Adds the job's inputs, steps and outputs to the plan. Called on the client and again in each attempt of a task, so equal
     * arguments must give an equal plan. No data is read here.
     *
     * @throws Exception to refuse the arguments; an {@link IllegalPlan} or IllegalArgumentException is shown by its message alone
     */
    void define(Plan plan, Args args) throws Exception;
}
