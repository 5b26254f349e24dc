package io.rondo.cli;

import io.rondo.base.error.RondoException;
import io.rondo.engine.recorded.ShowSteps;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageStatus;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPage;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogPiece;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Brings the tables that {@code show} has printed on a cluster to the terminal. Each is the log of a stage of one task. */
final class ShownTables {
    private ShownTables() {}

    static void print(JobClient jobs, JobStatus status) {
        for (StageStatus stage : status.stages()) {
            if (stage.steps().endsWith(", " + ShowSteps.PRINT)) {
                String table;
                try {
                    table = longestLog(jobs, status.job(), stage.name());
                } catch (RondoException unreadable) { // the job has succeeded all the same
                    table = "";
                }
                if (table.isEmpty()) {
                    System.err.println("The rows of show have not arrived. Try bin/jobs logs " + status.job() + " "
                            + stage.name() + ".");
                }
                System.out.print(table);
            }
        }
    }

    /** Each attempt prints the same, unless it is cut short. */
    private static String longestLog(JobClient jobs, String job, String stage) {
        Map<AttemptId, ByteArrayOutputStream> logs = new HashMap<>();
        LogPage page = null;
        do {
            page = jobs.logs(job, stage, page == null ? 0 : page.next());
            for (LogPiece piece : page.pieces()) {
                logs.computeIfAbsent(piece.attempt(), first -> new ByteArrayOutputStream())
                        .writeBytes(piece.bytes());
            }
        } while (page.more());
        return logs.values().stream()
                .max(Comparator.comparingInt(ByteArrayOutputStream::size))
                .map(log -> log.toString(StandardCharsets.UTF_8))
                .orElse("");
    }
}
