package io.rondo.cli;

import io.rondo.base.rpc.LeaderWait;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Terminal;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.JobWait;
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
    private static final String NO_WRAP = "\u001b[?7l";
    private static final String WRAP = "\u001b[?7h";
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
    private final WaitNotice notice = new WaitNotice();

    /** What the last line said that the job waits for; null if nothing. */
    private JobWait.Reason lastReason;

    /** @param out passes control characters, so all text is escaped here */
    ProgressDisplay(PrintStream out, boolean terminal, boolean quiet) {
        this.out = out;
        this.terminal = terminal;
        this.quiet = quiet;
    }

    /** Has this process say when it waits for a cluster's leader. On a terminal, the line replaces the bars. */
    static void tellOfLeaders() {
        String clear = System.getenv("RONDO_TERMINAL") == null ? "" : "\r\u001b[K";
        LeaderWait.tell(line -> Terminal.rawErrors().println(clear + ControlCharacters.escaped(line)));
    }

    void show(JobStatus status) {
        show(status, System.nanoTime());
    }

    void show(JobStatus status, long nanos) {
        if (quiet) {
            return;
        }
        String wait = ControlCharacters.escaped(notice.lasting(status.waiting(), nanos));
        if (terminal) {
            String moving = bars(status) + throughput.since(status, nanos);
            // A line that wraps cannot be written over, so percentages replace the bars beside a wait.
            out.print("\r\u001b[K" + (wait.isEmpty() ? moving : NO_WRAP + percents(status) + "; " + wait + WRAP));
            out.flush();
            barShown = true;
        } else {
            line(status, wait);
        }
        String note = status.note() == null ? "" : ControlCharacters.escapedLines(status.note());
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

    private void line(JobStatus status, String wait) {
        List<StageStatus> stages = ShownStages.current(status);
        boolean moved = stages.stream()
                .anyMatch(stage -> percent(stage.progress()) - lastPercents.getOrDefault(stage.name(), -STEP_PERCENT)
                        >= STEP_PERCENT);
        JobWait.Reason reason = wait.isEmpty() ? null : status.waiting().reason();
        if (status.state() != lastState || moved || reason != null && reason != lastReason) {
            stages.forEach(stage -> lastPercents.put(stage.name(), percent(stage.progress())));
            out.println(percents(status) + (wait.isEmpty() ? "" : "; " + wait));
            lastState = status.state();
            lastReason = reason;
        }
    }

    private static String percents(JobStatus status) {
        List<String> parts = new ArrayList<>();
        if (ShownStages.several(status)) {
            parts.add(ShownStages.count(status));
        }
        for (StageStatus stage : ShownStages.current(status)) {
            parts.add(stage.name() + " " + percent(stage.progress()) + "%");
        }
        return ControlCharacters.escaped(status.job() + " " + word(status.state()) + ": " + String.join(", ", parts));
    }

    private static String bars(JobStatus status) {
        StringBuilder text = new StringBuilder(status.job()).append(' ').append(word(status.state()));
        if (ShownStages.several(status)) {
            text.append("  ").append(ShownStages.count(status));
        }
        ShownStages.current(status)
                .forEach(stage -> bar(text.append("  ").append(stage.name()).append(' '), stage.progress()));
        return ControlCharacters.escaped(text.toString());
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
