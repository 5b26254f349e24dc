package io.rondo.jobmaster.client.protocol;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a stage does, in the terms of its program. It is for display: nothing that runs depends on it.
 *
 * <p>Only the client walks the stack for source lines, and the plan's fingerprint ignores them. Descriptions are an
 * optional part of the submission, cut to fit its journal entry. So they reach the history, older daemons skip them,
 * and they never get a job refused.
 *
 * @param steps in the order in which records pass them
 * @param omitted the number of steps that are left out before the last one
 * @param feeds the shuffles that it takes from other stages
 */
public record StageDescription(List<StepDescription> steps, int omitted, List<Feed> feeds) {
    /** For a job that was submitted without descriptions. */
    public static final StageDescription NONE = new StageDescription(List.of(), 0, List.of());

    /**
     * Records that come from another stage.
     *
     * @param stage the sender's number
     * @param shuffle counts the sender's shuffles from 0
     * @param unless the number of the stage that takes these records instead if it is not skipped, or {@link #ALWAYS}
     */
    public record Feed(int stage, int shuffle, int unless) {
        public static final int ALWAYS = -1;
    }

    /** The first step and the last, such as {@code read orders.csv → top}; empty without steps. */
    public String title() {
        if (steps.isEmpty()) {
            return "";
        }
        StepDescription first = steps.get(0);
        if (steps.size() == 1) {
            return first.brief() + (first.note().isEmpty() ? "" : ": " + first.note());
        }
        StepDescription last = steps.get(steps.size() - 1);
        boolean reducerOfNextStage = !last.note().isEmpty() && !last.names().isEmpty();
        return first.brief() + " → "
                + (reducerOfNextStage && steps.size() > 2 ? steps.get(steps.size() - 2) : last).brief();
    }

    /** The title and the location. */
    public String summary() {
        return location().isEmpty() ? title() : title() + ", " + location();
    }

    /** The steps' lines in the first of their files, such as {@code Sales.java:22-26}; empty if none is known. */
    public String location() {
        String file = steps.stream()
                .map(StepDescription::file)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
        IntSummaryStatistics lines = steps.stream()
                .filter(step -> step.file().equals(file) && step.line() > 0)
                .mapToInt(StepDescription::line)
                .summaryStatistics();
        if (lines.getCount() == 0) {
            return file;
        }
        return file + ":" + lines.getMin() + (lines.getMax() > lines.getMin() ? "-" + lines.getMax() : "");
    }

    /** The same with at most {@code max} steps, which must be 2 or more: the first ones and the last. */
    public StageDescription limitedTo(int max) {
        if (steps.size() <= max) {
            return this;
        }
        return new StageDescription(
                Stream.concat(steps.stream().limit(max - 1L), Stream.of(steps.get(steps.size() - 1)))
                        .toList(),
                omitted + steps.size() - max,
                feeds);
    }

    /** The texts that it holds in memory. */
    public Stream<String> texts() {
        return steps.stream()
                .flatMap(step -> Stream.concat(
                        Stream.of(step.verb(), step.note(), step.file(), step.runs()), step.names().stream()));
    }
}
