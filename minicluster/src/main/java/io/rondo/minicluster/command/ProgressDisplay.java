package io.rondo.minicluster.command;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows the progress of a job: bars for the current stages on a terminal, plain lines elsewhere, nothing with
 * {@code --quiet}.
 */
final class ProgressDisplay {
    private static final int BAR = 24;
    /** Without a terminal, a line is printed each time a stage has advanced by this much. */
    private static final int STEP_PERCENT = 20;

    private final PrintStream out;
    private final boolean terminal;
    private final boolean quiet;
    private JobState lastState;
    private final Map<String, Integer> lastPercents = new HashMap<>();
    private String lastNote = "";
    private final Throughput throughput = new Throughput();
    private boolean barShown;

    ProgressDisplay(PrintStream out, boolean terminal, boolean quiet) {
        this.out = out;
        this.terminal = terminal;
        this.quiet = quiet;
    }

    void show(JobStatus status) {
        if (quiet) {
            return;
        }
        if (terminal) {
            out.print("\r\u001b[K" + bars(status) + throughput.since(status, System.nanoTime()));
            out.flush();
            barShown = true;
        } else {
            line(status);
        }
        String note = status.note() == null ? "" : status.note();
        if (!note.isEmpty() && !note.equals(lastNote)) {
            out.println((terminal ? "\n" : "") + note);
        }
        lastNote = note;
    }

    /** Ends the line of bars, so that further text starts on a new line. */
    void end() {
        if (barShown) {
            out.println();
            barShown = false;
        }
    }

    private void line(JobStatus status) {
        List<StageStatus> stages = ShownStages.current(status);
        boolean moved = stages.stream()
                .anyMatch(stage -> percent(stage.progress()) - lastPercents.getOrDefault(stage.name(), -STEP_PERCENT)
                        >= STEP_PERCENT);
        if (status.state() != lastState || moved) {
            List<String> parts = new ArrayList<>();
            if (ShownStages.several(status)) {
                parts.add(ShownStages.count(status));
            }
            for (StageStatus stage : stages) {
                parts.add(stage.name() + " " + percent(stage.progress()) + "%");
                lastPercents.put(stage.name(), percent(stage.progress()));
            }
            out.println(status.job() + " " + word(status.state()) + ": " + String.join(", ", parts));
            lastState = status.state();
        }
    }

    private static String bars(JobStatus status) {
        StringBuilder text = new StringBuilder(status.job()).append(' ').append(word(status.state()));
        if (ShownStages.several(status)) {
            text.append("  ").append(ShownStages.count(status));
        }
        ShownStages.current(status)
                .forEach(stage -> bar(text.append("  ").append(stage.name()).append(' '), stage.progress()));
        return text.toString();
    }

    private static void bar(StringBuilder text, StageProgress stage) {
        int full = percent(stage) * BAR / 100;
        text.append('[').append("#".repeat(full)).append(".".repeat(BAR - full)).append("] ");
        text.append(stage.done()).append('/').append(stage.tasks());
    }

    private static int percent(StageProgress stage) {
        return stage.tasks() == 0 ? 100 : (int) Math.floor(stage.fraction() * 100);
    }

    static String word(JobState state) {
        return state.name().toLowerCase(java.util.Locale.ROOT);
    }
}
