package io.rondo.mapreduce.client;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CommonConfigurationKeysPublic;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.MRJobConfig;

/** What a job may ask of Hadoop and Rondo does not do. Running it regardless would break what the job relies on. */
public final class Refusals {
    private static final String CATCH = "Catch the exception in the job's code, and count the record.";
    private static final String WHOLE = "A job's output is whole or absent. " + CATCH;
    private static final String OWN_SHUFFLE = "Rondo sorts and shuffles by itself, so unset it.";

    private static final Rule KERBEROS = new Rule(
            CommonConfigurationKeysPublic.HADOOP_SECURITY_AUTHENTICATION,
            value -> !value.equalsIgnoreCase("simple"),
            "Kerberos",
            "Copy the data to the store or a bucket, and run the job with a configuration without Kerberos. Rondo's"
                    + " clusters are secured with certificates.");

    private static final List<Rule> RULES = List.of(
            new Rule(
                    "mapreduce.pipes.executable",
                    any -> true,
                    "Hadoop Pipes",
                    "Let the program read and write lines, and run it with rondo stream."),
            new Rule(MRJobConfig.MAP_SKIP_MAX_RECORDS, Refusals::isPositive, "skipping bad records", CATCH),
            new Rule(MRJobConfig.REDUCE_SKIP_MAXGROUPS, Refusals::isPositive, "skipping bad records", CATCH),
            new Rule(
                    MRJobConfig.MAP_FAILURES_MAX_PERCENT,
                    Refusals::isPositive,
                    "a tolerated percentage of failed tasks",
                    WHOLE),
            new Rule(
                    MRJobConfig.REDUCE_FAILURES_MAXPERCENT,
                    Refusals::isPositive,
                    "a tolerated percentage of failed tasks",
                    WHOLE),
            new Rule(
                    MRJobConfig.MR_ENCRYPTED_INTERMEDIATE_DATA,
                    Boolean::parseBoolean,
                    "encrypted spills",
                    "Encrypt the workers' disks, and set it to false."),
            new Rule(
                    MRJobConfig.MAP_OUTPUT_COLLECTOR_CLASS_ATTR,
                    value -> !value.contains("org.apache.hadoop.mapred.MapTask$MapOutputBuffer"),
                    "other collectors of map output",
                    OWN_SHUFFLE),
            new Rule(
                    MRConfig.SHUFFLE_CONSUMER_PLUGIN,
                    value -> !value.equals("org.apache.hadoop.mapreduce.task.reduce.Shuffle"),
                    "shuffle plug-ins",
                    OWN_SHUFFLE),
            new Rule(
                    MRJobConfig.MR_JOB_END_NOTIFICATION_URL,
                    any -> true,
                    "notifications of a job's end",
                    "Unset it, and wait for the job with bin/jobs wait."),
            new Rule(
                    MRJobConfig.TASK_PROFILE,
                    Boolean::parseBoolean,
                    "Hadoop's profiling of tasks",
                    "Set it to false. bin/jobs why JOB tells where a job's time went."));

    private record Rule(String key, Predicate<String> refused, String feature, String advice) {
        void check(Configuration conf) throws Refused {
            String value = conf.getTrimmed(key, "");
            if (!value.isEmpty() && refused.test(value)) {
                throw new Refused("Rondo does not support " + feature + ", which " + key + " asks for. " + advice);
            }
        }
    }

    /** Says why a job is not submitted. Its message is all that a person needs. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }

        Refused(RuntimeException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private Refusals() {}

    private static boolean isPositive(String number) {
        return !number.matches("0+|-\\d+");
    }

    /** What rules out every job, and any use of the configuration's file systems. */
    public static void checkSecurity(Configuration conf) throws Refused {
        KERBEROS.check(conf);
    }

    static boolean concern(String key) {
        return RULES.stream().anyMatch(rule -> rule.key().equals(key));
    }

    static void check(Configuration conf) throws Refused {
        checkSecurity(conf);
        for (Rule rule : RULES) {
            rule.check(conf);
        }
    }
}
