package dev.covey.master.platform.metrics;

import dev.covey.model.json.EnumNames;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Collects the metrics for one Prometheus scrape, in addition to the standard metrics of the process and the JVM.
 * Nothing is kept or even loaded on a node that nobody scrapes. Labels are given as alternating names and values. For
 * one thread.
 */
public final class MetricsPage {
    /** The media type of {@link #render}. */
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    /** The most series of one metric. Further ones are left out and counted. */
    static final int MAX_SERIES = 10_000;

    private static final PrometheusRegistry PROCESS = new PrometheusRegistry();

    static {
        ProcessMetrics.builder().register(PROCESS);
        JvmMemoryMetrics.builder().register(PROCESS);
        JvmGarbageCollectorMetrics.builder().register(PROCESS);
    }

    private record Family(String help, Map<Labels, Double> series) {}

    private final Map<String, Family> families = new HashMap<>();
    private final Map<String, HistogramSnapshot.Builder> histograms = new HashMap<>();
    private long dropped;

    /**
     * Adds a value to a series, which starts at zero. The name decides the type: {@code _total} ends a counter,
     * {@code _info} a set of labels, and all else is a gauge.
     */
    public void add(String name, String help, double value, String... labels) {
        Map<Labels, Double> series = families.computeIfAbsent(name, _ -> new Family(help, new HashMap<>()))
                .series();
        Labels key = Labels.of(labels);
        if (series.size() < MAX_SERIES || series.containsKey(key)) {
            series.merge(key, value, Double::sum);
        } else {
            dropped++;
        }
    }

    /** Like {@link #add(String, String, double, String...)}, for a whole number. */
    public void add(String name, String help, long value, String... labels) {
        add(name, help, (double) value, labels);
    }

    /** Adds 1 for true and 0 for false. */
    public void flag(String name, String help, boolean value, String... labels) {
        add(name, help, value ? 1 : 0, labels);
    }

    /** Adds a series with the label {@code state} for each possible state: 1 for the current one, else 0. */
    public <E extends Enum<E>> void state(String name, String help, E current, String... labels) {
        for (E each : current.getDeclaringClass().getEnumConstants()) {
            String[] all = new String[labels.length + 2];
            all[0] = "state";
            all[1] = EnumNames.of(each);
            System.arraycopy(labels, 0, all, 2, labels.length);
            flag(name, help, each == current, all);
        }
    }

    /**
     * Adds one series of a histogram.
     *
     * @param bounds the upper bounds of the buckets, ending with infinity
     * @param counts of each bucket alone
     */
    public void histogram(String name, String help, double[] bounds, long[] counts, double sum, String... labels) {
        histograms
                .computeIfAbsent(
                        name, _ -> HistogramSnapshot.builder().name(name).help(help))
                .dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, counts))
                        .sum(sum)
                        .labels(Labels.of(labels))
                        .build());
    }

    /** Returns the page in the text format. Call it once. */
    public byte[] render() {
        add("covey_metrics_dropped_series", "Series left out because their metric has too many.", dropped);
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        PROCESS.scrape().forEach(all::metricSnapshot);
        families.forEach((name, family) -> all.metricSnapshot(snapshot(name, family)));
        histograms.values().forEach(histogram -> all.metricSnapshot(histogram.build()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(out, all.build(), EscapingScheme.UNDERSCORE_ESCAPING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private static MetricSnapshot snapshot(String name, Family family) {
        String stem = name.replaceFirst("_(total|info)$", "");
        if (name.endsWith("_total")) {
            var counter = CounterSnapshot.builder().name(stem).help(family.help());
            family.series()
                    .forEach((labels, value) ->
                            counter.dataPoint(new CounterSnapshot.CounterDataPointSnapshot(value, labels, null, 0)));
            return counter.build();
        }
        if (name.endsWith("_info")) {
            var info = InfoSnapshot.builder().name(stem).help(family.help());
            family.series().keySet().forEach(labels -> info.dataPoint(new InfoSnapshot.InfoDataPointSnapshot(labels)));
            return info.build();
        }
        var gauge = GaugeSnapshot.builder().name(name).help(family.help());
        family.series()
                .forEach((labels, value) ->
                        gauge.dataPoint(new GaugeSnapshot.GaugeDataPointSnapshot(value, labels, null)));
        return gauge.build();
    }
}
