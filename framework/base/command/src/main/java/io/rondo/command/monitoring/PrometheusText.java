package io.rondo.command.monitoring;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.rondo.base.metrics.LatencyHistogram;
import io.rondo.base.metrics.Readings.Reading;
import io.rondo.base.net.HttpReply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes readings, and the library's metrics of the JVM, in Prometheus' text format. It is loaded by the first scrape.
 */
final class PrometheusText {
    private static final PrometheusRegistry JVM = new PrometheusRegistry();

    static {
        JvmMetrics.builder().register(JVM);
    }

    private PrometheusText() {}

    static HttpReply of(List<Reading> readings) {
        List<MetricSnapshot> metrics = new ArrayList<>();
        JVM.scrape().forEach(metrics::add);
        readings.stream()
                .collect(Collectors.groupingBy(Reading::name))
                .values()
                .forEach(series -> metrics.add(metric(series)));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(text, new MetricSnapshots(metrics));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return HttpReply.of(200, PrometheusTextFormatWriter.CONTENT_TYPE, text.size(), text::writeTo);
    }

    private static MetricSnapshot metric(List<Reading> series) {
        Reading first = series.get(0);
        MetricSnapshot.Builder<?> metric = switch (first.type()) {
            case GAUGE -> gauge(series);
            case COUNTER -> counter(series);
            case HISTOGRAM -> histogram(series);
        };
        // The library adds the ending of a counter.
        return metric.name(first.name().replaceFirst("_total$", ""))
                .help(first.help())
                .build();
    }

    private static GaugeSnapshot.Builder gauge(List<Reading> series) {
        GaugeSnapshot.Builder metric = GaugeSnapshot.builder();
        series.forEach(one -> metric.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(labels(one))
                .value(one.value())
                .build()));
        return metric;
    }

    private static CounterSnapshot.Builder counter(List<Reading> series) {
        CounterSnapshot.Builder metric = CounterSnapshot.builder();
        series.forEach(one -> metric.dataPoint(CounterDataPointSnapshot.builder()
                .labels(labels(one))
                .value(one.value())
                .build()));
        return metric;
    }

    private static HistogramSnapshot.Builder histogram(List<Reading> series) {
        HistogramSnapshot.Builder metric = HistogramSnapshot.builder();
        series.forEach(one -> metric.dataPoint(HistogramDataPointSnapshot.builder()
                .labels(labels(one))
                .sum(one.value())
                .classicHistogramBuckets(ClassicHistogramBuckets.of(LatencyHistogram.BOUNDS, one.buckets()))
                .build()));
        return metric;
    }

    private static Labels labels(Reading reading) {
        Labels.Builder labels = Labels.builder();
        reading.labels().forEach(labels::label);
        return labels.build();
    }
}
