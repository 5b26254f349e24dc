package io.rondo.cli;

import io.rondo.base.rpc.LeaderWait;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Terminal;
import io.rondo.jobmaster.client.protocol.BlockedNotes;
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
 * Shows the progress of a job: bars for the current stages on a terminal, plain lines elsewhere. With {@code --quiet} it
 * tells only of a commit that is blocked.
 */
final class ProgressDisplay {
    private static final int MAX_BAR = 24;
    private static final int MIN_BAR = 8;

    /** What a line needs beside its two bars, for the job, its stages and the first figure of its throughput. */
    private static final int BESIDE_BARS = 60;

    private static final int USUAL_COLUMNS = 80;
    private static final String NO_WRAP = "\u001b[?7l";
    private static final String WRAP = "\u001b[?7h";
    /** Without a terminal, a line is printed each time a stage has advanced by this much. */
    private static final int STEP_PERCENT = 20;

    private final PrintStream out;
    private final int columns;
    private final boolean quiet;
    private JobState lastState;
    private final Map<String, Integer> lastPercents = new HashMap<>();
    private String lastNote = "";
    private final Throughput throughput = new Throughput();
    private boolean barShown;
    private final WaitNotice notice = new WaitNotice();

    /** What the last line said that the job waits for; null if nothing. */
    private JobWait.Reason lastReason;

    /**
     * @param out passes control characters, so all text is escaped here
     * @param columns the width of the terminal, or 0 if {@code out} is none
     */
    ProgressDisplay(PrintStream out, int columns, boolean quiet) {
        this.out = out;
        this.columns = columns;
        this.quiet = quiet;
    }

    /** The width of the terminal that the launcher has found on standard error, or 0 without one. */
    static int terminalColumns() {
        String columns = System.getenv("RONDO_TERMINAL");
        if (columns == null) {
            return 0;
        }
        return columns.matches("[1-9][0-9]{1,3}") ? Integer.parseInt(columns) : USUAL_COLUMNS;
    }

    /** Has this command say when it waits for a cluster's leader. On a terminal, the line replaces the bars. */
    static void tellOfLeaders() {
        String clear = terminalColumns() == 0 ? "" : "\r\u001b[K";
        LeaderWait.tell(line -> Terminal.rawErrors().println(clear + ControlCharacters.escaped(line)));
    }

    void show(JobStatus status) {
        show(status, System.nanoTime());
    }

    void show(JobStatus status, long nanos) {
        if (quiet) {
            if (BlockedNotes.isOne(status.note())) {
                showNote(status, false);
            }
            return;
        }
        String wait = ControlCharacters.escaped(notice.lasting(status.waiting(), nanos));
        boolean terminal = columns > 0;
        if (terminal) {
            String moving = moving(status, throughput.since(status, nanos));
            String line = wait.isEmpty() ? moving : percents(status) + "; " + wait;
            // A line that wraps cannot be written over, and the window may have shrunk since it was measured.
            out.print("\r\u001b[K" + NO_WRAP + line.substring(0, Math.min(line.length(), columns - 1)) + WRAP);
            out.flush();
            barShown = true;
        } else {
            line(status, wait);
        }
        showNote(status, terminal);
    }

    private void showNote(JobStatus status, boolean afterBars) {
        String note = status.note() == null ? "" : ControlCharacters.escapedLines(status.note());
        if (!note.isEmpty() && !note.equals(lastNote)) {
            out.println((afterBars ? "\n" : "") + note);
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

    /** Bars if they fit, or else percentages, and then as many figures of the throughput as there is room for. */
    private String moving(JobStatus status, String figures) {
        String bars = bars(status, Math.max(MIN_BAR, Math.min(MAX_BAR, (columns - BESIDE_BARS) / 2)));
        String progress = bars.length() < columns ? bars : percents(status);
        String shown = figures;
        while (!shown.isEmpty() && progress.length() + shown.length() >= columns) {
            shown = shown.substring(0, Math.max(0, shown.lastIndexOf(", ")));
        }
        return progress + shown;
    }

    private static String bars(JobStatus status, int width) {
        StringBuilder text = new StringBuilder(status.job()).append(' ').append(word(status.state()));
        if (ShownStages.several(status)) {
            text.append("  ").append(ShownStages.count(status));
        }
        ShownStages.current(status)
                .forEach(stage -> bar(text.append("  ").append(stage.name()).append(' '), stage.progress(), width));
        return ControlCharacters.escaped(text.toString());
    }

    private static void bar(StringBuilder text, StageProgress stage, int width) {
        int full = percent(stage) * width / 100;
        text.append('[')
                .append("#".repeat(full))
                .append(".".repeat(width - full))
                .append("] ");
        text.append(stage.done()).append('/').append(stage.tasks());
    }

    private static int percent(StageProgress stage) {
        return stage.tasks() == 0 ? 100 : (int) Math.floor(stage.fraction() * 100);
    }

    static String word(JobState state) {
        return state.name().toLowerCase(java.util.Locale.ROOT);
    }
}
