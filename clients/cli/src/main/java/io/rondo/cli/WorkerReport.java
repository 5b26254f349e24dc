package io.rondo.cli;

import io.rondo.jobmaster.client.protocol.ClientProtocol.LostWorker;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerState;
import java.util.Locale;

/** Formats workers as text for people. */
final class WorkerReport {
    private static final String ROW = "%-24s %-9s %5s %7s %7s %8s  %-11s %5s  %-15s %s";

    private WorkerReport() {}

    static String list(WorkerList list) {
        if (list.workers().isEmpty() && list.lost().isEmpty()) {
            return "No workers.";
        }
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                ROW,
                "WORKER",
                "STATE",
                "SLOTS",
                "RUNNING",
                "OUTPUTS",
                "FAILURES",
                "JOBS-RUN-AS",
                "LEVEL",
                "VERSION",
                "ADDRESS"));
        for (WorkerInfo worker : list.workers()) {
            text.append(String.format(
                    Locale.ROOT,
                    "%n" + ROW,
                    worker.worker(),
                    worker.state().name().toLowerCase(Locale.ROOT),
                    worker.slots(),
                    worker.running(),
                    worker.outputs(),
                    worker.failures(),
                    worker.isolating() ? "own-users" : "the-worker",
                    worker.level(),
                    worker.version(),
                    worker.bulk()));
        }
        for (LostWorker worker : list.lost()) {
            text.append(String.format(
                    Locale.ROOT,
                    "%n" + ROW,
                    worker.worker(),
                    "lost",
                    worker.slots(),
                    "-",
                    "-",
                    "-",
                    "-",
                    worker.level(),
                    worker.version(),
                    worker.bulk()));
        }
        return text.toString();
    }

    /** How far the draining of a worker is. */
    static String drain(WorkerInfo worker) {
        return worker.state() == WorkerState.DRAINED
                ? worker.worker() + " is drained: nobody needs it, and it can be stopped."
                : worker.worker() + " is being drained: " + worker.running() + " attempts run, " + worker.outputs()
                        + " outputs are to be handed over.";
    }
}
