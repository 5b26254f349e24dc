package io.rondo.commit.run;

import io.rondo.base.text.ControlCharacters;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What has become of a run that a recovery has met.
 *
 * @param counters of a finished run
 * @param leftovers what could not be cleaned, and why; the run's place then stays for another try
 * @param needsProgram whether the leftovers only wait for the run's own program, and say how to bring it
 */
public record Recovered(
        RunRecord run, Outcome outcome, Map<String, Long> counters, List<String> leftovers, boolean needsProgram) {
    Recovered(RunRecord run, Outcome outcome, Map<String, Long> counters, List<String> leftovers) {
        this(run, outcome, counters, leftovers, false);
    }

    public enum Outcome {
        /** It had committed, and all its outputs are published. */
        FINISHED,
        /** It had committed, but its prepared files were deleted or damaged, so the job has to run again. */
        LOST,
        /** It had not committed, and never will. */
        UNDONE,
        /** It is alive, or another is recovering it. Nothing was touched. */
        RUNNING
    }

    /** Whether nothing is lost, and nothing is left to clean. */
    public boolean isSound() {
        return outcome != Outcome.LOST && leftovers.isEmpty();
    }

    /** A reason that names its own command is not helped by the plain one. */
    private String advice() {
        return needsProgram ? "Or" : "Try " + Recovery.command(run) + ", or";
    }

    /** One line for people. */
    public String text() {
        String outputs = run.outputs().stream()
                .map(OutputTarget::place)
                .map(Recovery::readable)
                .collect(Collectors.joining(", "));
        String line = switch (outcome) {
            case FINISHED -> "Finished a run of " + run.name() + " that died after its commit: " + outputs + ".";
            case LOST ->
                "Gave up a run of " + run.name() + " whose files were lost after its commit, so the job has"
                        + " to run again: " + outputs + ".";
            case UNDONE -> "Undid a run of " + run.name() + " that died before its commit: " + outputs + ".";
            case RUNNING -> "A run of " + run.name() + " is alive, and is left alone: " + outputs + ".";
        };
        return ControlCharacters.escaped(
                leftovers.isEmpty()
                        ? line
                        : line + " Not cleaned: " + String.join("; ", leftovers) + ". " + advice()
                                + " clean its sinks yourself and run " + Recovery.giveUpCommand(run.place()) + ".");
    }
}
