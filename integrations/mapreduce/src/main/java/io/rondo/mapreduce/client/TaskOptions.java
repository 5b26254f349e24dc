package io.rondo.mapreduce.client;

import io.rondo.base.config.JavaOptions;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.MRJobConfig;

/** Translates what a job asks of YARN for its tasks: memory, options of their JVMs, and how many run at once. */
final class TaskOptions {
    private static final String OF_BOTH = "mapred.child.java.opts";
    private static final String OPENS_JAVA_LANG = "mapreduce.jvm.add-opens-as-default";
    private static final Pattern HEAP = Pattern.compile("(?i)(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,15})([kmgt]?)");

    /** Sized for a JVM that runs one task and no engine, or about logs in YARN's directories. Nobody misses them. */
    private static final Pattern DROPPED = Pattern.compile("(?s)-server|-client|-d64|-verbose:gc|-X(m[nsx]|log).*"
            + "|-XX:(\\w*(Heap|New|Perm|Metaspace)Size=|\\w*RAM|[+-]?(Print|\\w*GCLog)).*");

    /** Agents and the like name files in the task's directory, which are not there yet when the JVM starts. */
    private static final Pattern UNUSABLE = Pattern.compile("(?s)-(javaagent|agent|X(?!X:|ss)).*");

    /** Jobs still name collectors that Java has dropped. */
    private static final String TOLERANCE = "-XX:+IgnoreUnrecognizedVMOptions";

    private final Configuration conf;
    private final Consumer<String> warnings;
    private final boolean reduces;

    TaskOptions(Configuration conf, Consumer<String> warnings) {
        this.conf = conf;
        this.warnings = warnings;
        this.reduces = conf.getInt(MRJobConfig.NUM_REDUCES, 1) > 0;
    }

    /**
     * Adds Rondo's settings, unless they are given.
     *
     * @param inSubmitter whether the tasks run in this process, whose JVM has started already
     */
    void addTo(Map<String, String> settings, boolean inSubmitter) {
        addLimit(settings, MRJobConfig.JOB_RUNNING_MAP_LIMIT, SettingKey.RUNNING_MAPS);
        addLimit(settings, MRJobConfig.JOB_RUNNING_REDUCE_LIMIT, SettingKey.RUNNING_REDUCERS);
        if (inSubmitter) {
            warnOfIgnored();
            return;
        }
        long heap = Math.max(
                heapBytes(MRJobConfig.MAP_JAVA_OPTS, MRJobConfig.MAP_MEMORY_MB),
                reduces ? heapBytes(MRJobConfig.REDUCE_JAVA_OPTS, MRJobConfig.REDUCE_MEMORY_MB) : 0);
        if (heap >> 20 > 0) {
            settings.putIfAbsent(SettingKey.TASK_MEMORY.key(), (heap >> 20) + "m");
        }
        if (!settings.containsKey(SettingKey.TASK_JAVA_OPTIONS.key())) {
            addOptions(settings);
        }
    }

    private void addLimit(Map<String, String> settings, String hadoops, SettingKey key) {
        if (conf.getInt(hadoops, 0) > 0) {
            settings.putIfAbsent(key.key(), Integer.toString(conf.getInt(hadoops, 0)));
        }
    }

    private void addOptions(Map<String, String> settings) {
        List<String> ofMaps = usable(MRJobConfig.MAP_JAVA_OPTS);
        List<String> ofReduces = reduces ? usable(MRJobConfig.REDUCE_JAVA_OPTS) : ofMaps;
        if (!ofMaps.isEmpty()) {
            settings.put(SettingKey.TASK_JAVA_OPTIONS.key(), joined(ofMaps));
        }
        if (ofMaps.equals(ofReduces)) {
            return;
        }
        String own = SettingKey.JVM_PER_TASK.key();
        settings.putIfAbsent(own, "true");
        if (Settings.of(Map.of(own, settings.get(own))).flag(SettingKey.JVM_PER_TASK)) {
            settings.put(TaskRequests.REDUCE_JAVA_OPTIONS, joined(ofReduces));
        } else {
            warnings.accept("With " + own + "=false, reduces run in the JVM of the maps, and have its options.");
        }
    }

    private static String joined(List<String> options) {
        return JavaOptions.join(
                Stream.concat(Stream.of(TOLERANCE), options.stream()).toList());
    }

    /** The names of the properties that the job sets for its tasks, and that have another value in this JVM. */
    List<String> propertiesLackedHere() {
        return ownKeys()
                .flatMap(own -> meant(own).stream())
                .filter(option -> option.startsWith("-D") && option.length() > 2)
                .map(option -> (option.substring(2) + (option.contains("=") ? "" : "=")).split("=", 2))
                .filter(pair -> !pair[0].isEmpty() && !pair[1].equals(System.getProperty(pair[0])))
                .map(pair -> pair[0])
                .distinct()
                .toList();
    }

    /** The keys of the options of maps and reduces, unless the site has set them. */
    private Stream<String> ownKeys() {
        return Stream.of(MRJobConfig.MAP_JAVA_OPTS, MRJobConfig.REDUCE_JAVA_OPTS)
                .limit(reduces ? 2 : 1)
                .filter(own -> !HadoopSettings.isOfSite(conf, keyOf(own)));
    }

    private void warnOfIgnored() {
        Set<String> keys = new TreeSet<>();
        ownKeys().filter(own -> !meant(own).isEmpty()).forEach(own -> keys.add(keyOf(own)));
        if (!keys.isEmpty()) {
            warnings.accept("Tasks run in this JVM, as on Hadoop's local runner, so they do not get the options in "
                    + String.join(" and ", keys) + ". Give those in RONDO_JAVA_OPTS, or add -D "
                    + SettingKey.JVM_PER_TASK.key() + "=true before the jar.");
        }
    }

    private List<String> usable(String own) {
        List<String> usable = new ArrayList<>();
        if (conf.getBoolean(OPENS_JAVA_LANG, false)) {
            usable.add("--add-opens=java.base/java.lang=ALL-UNNAMED");
        }
        for (String option : meant(own)) {
            if (option.startsWith("-D") && !Passwords.hiddenIn(option).equals(option)) {
                continue; // others can read a command line; the task sets the property itself
            }
            if (JavaOptions.isAllowed(option) && !UNUSABLE.matcher(option).matches()) {
                usable.add(option);
            } else { // without its value, which may be a secret
                warnings.accept("Tasks do not get the option " + option.split("[:=]", 2)[0] + " of " + keyOf(own) + ". "
                        + SettingKey.TASK_JAVA_OPTIONS.key() + " takes an agent that lies on every worker.");
            }
        }
        return usable;
    }

    private List<String> meant(String own) {
        return options(own).stream().filter(DROPPED.asMatchPredicate().negate()).toList();
    }

    private String keyOf(String own) {
        return conf.getRaw(own) == null ? OF_BOTH : own;
    }

    /** Leaves out those with {@code ${env.NAME}}, which may stand for a secret. A task sets such properties itself. */
    private List<String> options(String own) {
        String raw = Objects.requireNonNullElse(conf.getRaw(keyOf(own)), "");
        String text = conf.substituteCommonVariables(raw.replaceAll("\\S*\\$\\{env\\.\\S*", ""));
        try {
            return JavaOptions.split(text);
        } catch (IllegalArgumentException e) {
            warnings.accept("Tasks do not get the options of " + keyOf(own) + ", since the last is not complete.");
            return List.of();
        }
    }

    /** As Hadoop finds it: the last {@code -Xmx}, or else a share of the container. 0 if the job names neither. */
    private long heapBytes(String own, String container) {
        float share = conf.getFloat(MRJobConfig.HEAP_MEMORY_MB_RATIO, MRJobConfig.DEFAULT_HEAP_MEMORY_MB_RATIO);
        long bytes = (long) Math.ceil(Math.max(0, conf.getInt(container, 0)) * share) << 20;
        for (String option : options(own)) {
            Matcher heap = HEAP.matcher(option);
            if (heap.matches()) {
                String unit = heap.group(2).toLowerCase(Locale.ROOT);
                bytes = Long.parseLong(heap.group(1)) << (unit.isEmpty() ? 0 : 10 + 10 * "kmgt".indexOf(unit));
            }
        }
        return bytes;
    }
}
