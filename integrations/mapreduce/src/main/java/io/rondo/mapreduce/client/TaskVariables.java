package io.rondo.mapreduce.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.MRJobConfig;

/**
 * Finds the environment variables that a job asks for in vain. A worker starts a task's JVM without reading the job's
 * configuration, so only Streaming's commands get them.
 */
final class TaskVariables {
    private static final String OF_BOTH = "mapred.child.env";
    private static final Pattern IN_LIST = Pattern.compile("(?:^|,)\\s*([A-Za-z_]\\w*)=([^,]*)");

    /** Most sites set it, only so that YARN finds Hadoop's jars. */
    private static final String FOR_YARN = "HADOOP_MAPRED_HOME";

    private TaskVariables() {}

    /**
     * Names no value, which may be a secret.
     *
     * @param inherited the variables that tasks have anyway
     */
    static Optional<String> lack(Configuration conf, Map<String, String> inherited) {
        List<String> lost = new ArrayList<>();
        if (conf.get("stream.map.streamprocessor") == null) {
            lost.addAll(described(conf, MRJobConfig.MAP_ENV, inherited));
        }
        if (conf.get("stream.reduce.streamprocessor") == null && conf.getInt(MRJobConfig.NUM_REDUCES, 1) > 0) {
            lost.addAll(described(conf, MRJobConfig.REDUCE_ENV, inherited));
        }
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("Variables have no effect on Java tasks, so System.getenv lacks "
                        + String.join(", ", new TreeSet<>(lost))
                        + ". Pass the values as properties with -D, or set them where the tasks' JVM starts.");
    }

    private static List<String> described(Configuration conf, String key, Map<String, String> inherited) {
        String list = conf.getRaw(key) == null && conf.getRaw(OF_BOTH) != null ? OF_BOTH : key;
        Map<String, String> variables = new TreeMap<>();
        IN_LIST.matcher(conf.get(list, "")).results().forEach(one -> variables.put(one.group(1), one.group(2)));
        variables.putAll(conf.getPropsWithPrefix(key + "."));
        variables.remove(FOR_YARN);
        variables.entrySet().removeAll(inherited.entrySet());
        return variables.keySet().stream().map(name -> name + " of " + list).toList();
    }
}
