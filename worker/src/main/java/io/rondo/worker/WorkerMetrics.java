package io.rondo.worker;

import io.rondo.base.metrics.LastContact;
import io.rondo.base.metrics.LatencyHistogram;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/**
 * The attempts of a worker, and its health. Bytes and records come from the counters that an attempt reports when it
 * has succeeded, so the data path does nothing for them.
 */
final class WorkerMetrics implements Monitored {
    private final int slots;
    private final IntSupplier running;
    private final LastContact master = new LastContact();
    private final Map<StageKind, LatencyHistogram> durations = new EnumMap<>(StageKind.class);
    private final Map<Outcome, LongAdder> ended = new EnumMap<>(Outcome.class);
    private final LongAdder failedFetches = new LongAdder();

    private final List<Total> totals = List.of(
            new Total("rondo.map-input-bytes", "rondo_input_bytes_total", "Bytes read from sources."),
            new Total("rondo.map-input-records", "rondo_input_records_total", "Records read from sources."),
            new Total("rondo.map-output-bytes", "rondo_shuffle_written_bytes_total", "Bytes of map outputs."),
            new Total("rondo.reduce-input-bytes", "rondo_shuffle_read_bytes_total", "Bytes read from map outputs."),
            new Total(AttemptRun.SPILLED_BYTES, "rondo_spilled_bytes_total", "Bytes spilled to the scratch directory."),
            new Total("rondo.output-records", "rondo_output_records_total", "Records written to outputs."));

    private enum Outcome {
        SUCCEEDED,
        FAILED,
        CANCELLED
    }

    /** The sum of one of the engine's counters. A job's process may report any number, and a double cannot overflow. */
    private record Total(String counter, String metric, String help, DoubleAdder sum) {
        Total(String counter, String metric, String help) {
            this(counter, metric, help, new DoubleAdder());
        }
    }

    WorkerMetrics(int slots, IntSupplier running) {
        this.slots = slots;
        this.running = running;
        for (StageKind kind : StageKind.values()) {
            durations.put(kind, new LatencyHistogram());
        }
        for (Outcome outcome : Outcome.values()) {
            ended.put(outcome, new LongAdder());
        }
    }

    void masterAnswered() {
        master.answered();
    }

    void fetchFailed() {
        failedFetches.increment();
    }

    void failed() {
        ended.get(Outcome.FAILED).increment();
    }

    void cancelled() {
        ended.get(Outcome.CANCELLED).increment();
    }

    void ended(Report end, long nanos) {
        if (end instanceof Report.Failed) {
            failed();
            return;
        }
        ended.get(Outcome.SUCCEEDED).increment();
        durations.get(end.attempt().kind()).add(nanos);
        if (end instanceof Report.MapDone done) {
            add(done.counters());
        } else if (end instanceof Report.Prepared prepared) {
            add(prepared.counters());
        }
    }

    private void add(Map<String, Long> counters) {
        for (Total total : totals) {
            total.sum().add((double) Math.max(0, counters.getOrDefault(total.counter(), 0L)));
        }
    }

    @Override
    public void read(Readings out) {
        out.gauge("rondo_worker_slots", "Slots of this worker.", slots);
        out.gauge("rondo_worker_attempts", "Attempts that run here, or are next.", running.getAsInt());
        ended.forEach((outcome, count) -> out.with("outcome", outcome)
                .counter("rondo_attempts_total", "Attempts that have ended here.", count.sum()));
        durations.forEach((kind, times) ->
                out.with("kind", kind).histogram("rondo_attempt_seconds", "Time of an attempt that succeeded.", times));
        out.counter(
                "rondo_shuffle_failed_fetches_total", "Map outputs that could not be fetched.", failedFetches.sum());
        totals.forEach(
                total -> out.counter(total.metric(), total.help(), total.sum().sum()));
    }

    @Override
    public Optional<String> problem() {
        return master.isRecent()
                ? Optional.empty()
                : Optional.of("No master has accepted a poll of this worker lately.");
    }
}
