package io.rondo.mapreduce.job;

import io.rondo.engine.recorded.CounterNames;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.Counter;
import org.apache.hadoop.mapreduce.CounterGroup;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.JobCounter;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.TaskCounter;
import org.apache.hadoop.mapreduce.counters.AbstractCounters;
import org.apache.hadoop.mapreduce.counters.CounterGroupBase;
import org.apache.hadoop.mapreduce.counters.CounterGroupFactory;
import org.apache.hadoop.mapreduce.counters.Limits;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormatCounter;
import org.apache.hadoop.mapreduce.util.ResourceBundles;

/**
 * Hadoop's counters under Rondo's names, and back. The name is {@code group.name}, as for any program. A display name
 * that a task has set follows its group or name after a bar. Characters that would be misread are written as in URLs.
 */
public final class HadoopCounters {
    private static final char DISPLAY = '|';
    private static final Pattern ESCAPE = Pattern.compile("%(25|5C|72|7C)");

    /**
     * What the engine counts for Hadoop's tasks, which are over before their output is sorted. For Hadoop, a map's
     * output file is a spill too.
     */
    private static final Map<String, TaskCounter> OF_ENGINE = Map.of(
            "rondo.map-output-bytes",
            TaskCounter.MAP_OUTPUT_MATERIALIZED_BYTES,
            "rondo.map-output-records",
            TaskCounter.SPILLED_RECORDS,
            CounterNames.SPILLED_SORT_RECORDS,
            TaskCounter.SPILLED_RECORDS,
            "rondo.reduce-input-bytes",
            TaskCounter.REDUCE_SHUFFLE_BYTES);

    private static final Map<Enum<?>, String> READ = Map.of(
            TaskCounter.MAP_INPUT_RECORDS, "rondo.map-input-records",
            FileInputFormatCounter.BYTES_READ, "rondo.map-input-bytes",
            TaskCounter.REDUCE_INPUT_RECORDS, "rondo.reduce-input-records",
            TaskCounter.REDUCE_INPUT_GROUPS, "rondo.reduce-input-groups");

    private HadoopCounters() {}

    /**
     * Lets this process have as many counters as a job asks for. Hadoop keeps the limits of the first job in static
     * fields, so they are raised there, and never lowered.
     */
    public static synchronized void allowThoseOf(Configuration conf) {
        Limits.init(conf);
        raise("COUNTERS_MAX", conf.getInt(MRJobConfig.COUNTERS_MAX_KEY, 0));
        raise("GROUPS_MAX", conf.getInt(MRJobConfig.COUNTER_GROUPS_MAX_KEY, 0));
    }

    private static void raise(String limit, int wanted) {
        try {
            Field field = Limits.class.getDeclaredField(limit);
            field.setAccessible(true);
            field.setInt(null, Math.max(wanted, field.getInt(null)));
        } catch (ReflectiveOperationException anotherHadoop) {
            // Its own message names the limit if a job reaches that.
        }
    }

    /** All counters, those with the value 0 too. */
    public static Map<String, Long> toRondo(AbstractCounters<?, ?> counters) {
        Map<String, Long> named = new TreeMap<>();
        for (CounterGroupBase<?> group : counters) {
            String id = group.getName();
            boolean fixed = CounterGroupFactory.isFrameworkGroup(id);
            String groupText =
                    fixed ? id : text(id, group.getDisplayName(), ResourceBundles.getCounterGroupName(id, id));
            for (Counter counter : group) {
                String name = counter.getName();
                String text = fixed
                        ? name
                        : text(name, counter.getDisplayName(), ResourceBundles.getCounterName(id, name, name));
                named.put(CounterNames.joined(outsideEngine(groupText), text), counter.getValue());
            }
        }
        return named;
    }

    /** A task's counters, and what it has read under the engine's names. To the engine, a split is one record. */
    public static Map<String, Long> ofTask(AbstractCounters<?, ?> counters) {
        Map<String, Long> named = toRondo(counters);
        READ.forEach((counter, engines) -> {
            Long value =
                    named.get(CounterNames.joined(counter.getDeclaringClass().getName(), counter.name()));
            if (value != null) {
                named.put(engines, value);
            }
        });
        return named;
    }

    /** The counters of a job or a task, with those of the engine that Hadoop has too. */
    public static Counters toHadoop(Map<String, Long> named) {
        Counters counters = new Counters();
        named.forEach((name, value) -> {
            if (CounterNames.isProgram(name)) {
                find(counters, name).increment(value);
            } else if (OF_ENGINE.containsKey(name)) {
                counters.findCounter(OF_ENGINE.get(name)).increment(value);
            }
        });
        return counters;
    }

    /** Adds what Hadoop's master counts. Programs take these for the numbers of tasks, so retries are left out. */
    public static Counters withLaunches(Counters counters, int maps, int reduces) {
        if (maps > 0) {
            counters.findCounter(JobCounter.TOTAL_LAUNCHED_MAPS).setValue(maps);
        }
        if (reduces > 0) {
            counters.findCounter(JobCounter.TOTAL_LAUNCHED_REDUCES).setValue(reduces);
        }
        return counters;
    }

    @SuppressWarnings("deprecation") // tasks can still set a display name
    private static Counter find(Counters counters, String full) {
        int dot = full.lastIndexOf('.');
        while (dot > 0 && full.charAt(dot - 1) == '\\') {
            dot = full.lastIndexOf('.', dot - 1);
        }
        String[] groupParts = parts(full.substring(0, Math.max(0, dot)));
        String[] nameParts = parts(full.substring(dot + 1).replace("\\.", "."));
        CounterGroup group = counters.getGroup(groupParts[0]);
        Counter counter = group.findCounter(nameParts[0]);
        if (groupParts.length > 1) {
            group.setDisplayName(groupParts[1]);
        }
        if (nameParts.length > 1) {
            counter.setDisplayName(nameParts[1]);
        }
        return counter;
    }

    private static String text(String name, String display, String usualDisplay) {
        boolean usual = display == null || display.equals(usualDisplay) || display.equals(name);
        return usual ? escaped(name) : escaped(name) + DISPLAY + escaped(display);
    }

    private static String escaped(String text) {
        return ESCAPE.matcher(text).replaceAll("%25$1").replace("\\", "%5C").replace("|", "%7C");
    }

    private static String outsideEngine(String group) {
        return CounterNames.isProgram(group + ".") ? group : "%72" + group.substring(1);
    }

    private static String[] parts(String text) {
        String[] parts = text.split("\\" + DISPLAY, 2);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = ESCAPE.matcher(parts[i])
                    .replaceAll(
                            code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
        }
        return parts;
    }
}
