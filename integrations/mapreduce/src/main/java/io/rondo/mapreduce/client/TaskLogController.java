package io.rondo.mapreduce.client;

import static io.rondo.mapreduce.client.MasterCalls.ask;

import io.rondo.base.text.ControlCharacters;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.StageKind;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.v2.LogParams;
import org.apache.hadoop.yarn.api.records.ApplicationAccessType;
import org.apache.hadoop.yarn.api.records.ApplicationId;
import org.apache.hadoop.yarn.conf.YarnConfiguration;
import org.apache.hadoop.yarn.logaggregation.AggregatedLogFormat;
import org.apache.hadoop.yarn.logaggregation.ContainerLogMeta;
import org.apache.hadoop.yarn.logaggregation.ContainerLogsRequest;
import org.apache.hadoop.yarn.logaggregation.filecontroller.LogAggregationFileController;
import org.apache.hadoop.yarn.logaggregation.filecontroller.LogAggregationFileControllerContext;
import org.apache.hadoop.yarn.webapp.View;
import org.apache.hadoop.yarn.webapp.view.HtmlBlock;

/**
 * Prints the logs of tasks for {@code mapred job -logs}. That command asks the protocol only where logs are, and reads
 * them with the controller of YARN that its configuration names.
 */
public final class TaskLogController extends LogAggregationFileController {
    private static final String FORMAT = "Rondo";

    /** Hadoop makes the controller, and gives it nothing of the command but the configuration. */
    private static final Map<Configuration, Request> REQUESTS = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param attempt Rondo's name of an attempt; empty for all */
    private record Request(JobClient jobs, JobID id, String job, String attempt) {}

    /**
     * Makes this class the controller of a configuration.
     *
     * @param attempt null for all attempts of the job
     */
    static LogParams select(Configuration conf, JobClient jobs, JobID id, String job, TaskAttemptID attempt)
            throws IOException {
        String name = "";
        if (attempt != null) {
            StageKind kind = TaskReports.kind(attempt.getTaskType())
                    .filter(any -> attempt.getJobID().compareTo(id) == 0)
                    .orElseThrow(() -> new IOException(attempt + " is no attempt of a map or a reduce of " + id + "."));
            name = new AttemptId(job, kind.stage(), attempt.getTaskID().getId(), attempt.getId()).name();
        }
        REQUESTS.put(conf, new Request(jobs, id, job, name));
        conf.set(YarnConfiguration.LOG_AGGREGATION_FILE_FORMATS, FORMAT);
        conf.set(
                String.format(YarnConfiguration.LOG_AGGREGATION_FILE_CONTROLLER_FMT, FORMAT),
                TaskLogController.class.getName());
        return new LogParams(String.valueOf(attempt == null ? id : attempt), "application_0_0001", job, FORMAT);
    }

    @Override
    public boolean readAggregatedLogs(ContainerLogsRequest ignored, OutputStream given) throws IOException {
        Request request = REQUESTS.get(conf);
        if (request == null) {
            throw refusal();
        }
        Printer printer = new Printer(request.id(), given == null ? System.out : given);
        for (long next = 0; ; ) {
            long from = next;
            LogProtocol.LogPage page = ask(() -> request.jobs().logs(request.job(), request.attempt(), from));
            for (LogProtocol.LogPiece piece : page.pieces()) {
                printer.add(piece);
            }
            if (!page.more()) {
                printer.finish();
                return true;
            }
            next = page.next();
        }
    }

    /** Prints whole lines, under a heading whenever the attempt changes. */
    private static final class Printer {
        private final JobID job;
        private final OutputStream out;
        private final Map<AttemptId, ByteArrayOutputStream> unfinishedLines = new TreeMap<>();
        private AttemptId last;

        Printer(JobID job, OutputStream out) {
            this.job = job;
            this.out = out;
        }

        void add(LogProtocol.LogPiece piece) throws IOException {
            byte[] bytes = piece.bytes();
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            ByteArrayOutputStream text =
                    unfinishedLines.computeIfAbsent(piece.attempt(), any -> new ByteArrayOutputStream());
            if (end > 0) {
                text.write(bytes, 0, end);
                print(piece.attempt(), text.toString(StandardCharsets.UTF_8));
                text.reset();
            }
            text.write(bytes, end, bytes.length - end);
            if (text.size() == 0) {
                unfinishedLines.remove(piece.attempt());
            }
        }

        void finish() throws IOException {
            for (Map.Entry<AttemptId, ByteArrayOutputStream> rest : unfinishedLines.entrySet()) {
                print(rest.getKey(), rest.getValue().toString(StandardCharsets.UTF_8) + "\n");
            }
            if (last == null) {
                System.err.println("Nothing has been printed or logged.");
            }
            out.flush();
        }

        private void print(AttemptId attempt, String lines) throws IOException {
            Object name = attempt.kind() == StageKind.MAP || attempt.kind() == StageKind.REDUCE
                    ? TaskReports.hadoopId(job, attempt)
                    : attempt.name();
            String heading = attempt.equals(last) ? "" : "==> " + name + " <==\n";
            last = attempt;
            out.write((heading + ControlCharacters.escapedLines(lines)).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Hadoop takes a controller only if this directory has entries, and reads none of them. */
    @Override
    public Path getRemoteAppLogDir(ApplicationId application, String owner) {
        return new Path(new File(System.getProperty("java.home")).toURI());
    }

    @Override
    public Path getOlderRemoteAppLogDir(ApplicationId application, String owner) {
        return getRemoteAppLogDir(application, owner);
    }

    @Override
    protected void initInternal(Configuration configuration) {
        // it has no settings
    }

    private static UnsupportedOperationException refusal() {
        return new UnsupportedOperationException(
                "Rondo's controller only serves mapred job -logs. Do not name it in YARN's configuration.");
    }

    @Override
    public void initializeWriter(LogAggregationFileControllerContext context) {
        throw refusal();
    }

    @Override
    public void closeWriter() {
        throw refusal();
    }

    @Override
    public void write(AggregatedLogFormat.LogKey key, AggregatedLogFormat.LogValue value) {
        throw refusal();
    }

    @Override
    public void postWrite(LogAggregationFileControllerContext context) {
        throw refusal();
    }

    @Override
    public List<ContainerLogMeta> readAggregatedLogsMeta(ContainerLogsRequest request) {
        throw refusal();
    }

    @Override
    public void renderAggregatedLogsBlock(HtmlBlock.Block html, View.ViewContext context) {
        throw refusal();
    }

    @Override
    public String getApplicationOwner(Path file, ApplicationId application) {
        throw refusal();
    }

    @Override
    public Map<ApplicationAccessType, String> getApplicationAcls(Path file, ApplicationId application) {
        throw refusal();
    }
}
