package io.rondo.mapreduce.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;

/**
 * What becomes of each setting in Hadoop's {@code mapred-default.xml}. A name lacks its {@code mapreduce.}, and may end
 * with {@code *}. {@link Refusals} has those that a job cannot run without.
 */
final class HadoopSettings {
    enum Kind {
        /** By Rondo, or by the parts of Hadoop that it runs. */
        FOLLOWED,
        /** It tunes a part that Rondo does not have, or a feature that is refused. */
        MEANINGLESS,
        /** A job that changes it expects something that does not happen. */
        WARNED,
        REFUSED
    }

    /** @param advice a sentence, for those that are warned of */
    private record Row(Kind kind, String advice, List<String> names) {
        boolean has(String key) {
            String name = key.replaceFirst("^mapreduce\\.", "");
            return names.stream()
                    .anyMatch(one ->
                            one.endsWith("*") ? name.startsWith(one.substring(0, one.length() - 1)) : name.equals(one));
        }
    }

    /** The first row with a name counts. */
    private static final List<Row> TABLE = List.of(
            followed(
                    "client.completion.pollinterval",
                    "client.output.filter",
                    "client.progressmonitor.pollinterval",
                    "fileoutputcommitter.*",
                    "framework.name",
                    "input.*",
                    "job.cache.limit.*",
                    "job.classloader",
                    "job.counters.max",
                    "job.hdfs-servers",
                    "job.heap.memory-mb.ratio",
                    "job.maps",
                    "job.max.map",
                    "job.max.split.locations",
                    "job.queuename",
                    "job.reduces",
                    "job.running.*",
                    "job.split.metainfo.maxsize",
                    "job.token.tracking.*",
                    "jvm.add-opens-as-default",
                    "map.maxattempts",
                    "map.memory.mb",
                    "map.sort.spill.percent",
                    "map.speculative",
                    "mapred.child.env",
                    "mapred.child.java.opts",
                    "output.*",
                    "outputcommitter.factory.class",
                    "outputcommitter.factory.scheme.abfs",
                    "outputcommitter.factory.scheme.gs",
                    "reduce.markreset.buffer.percent",
                    "reduce.maxattempts",
                    "reduce.memory.mb",
                    "reduce.speculative",
                    "task.io.sort.mb",
                    "task.timeout"),
            warned(
                    "Rondo limits neither the disk space nor the spills of a task.",
                    "job.dfs.storage.capacity.kill-limit-exceed",
                    "job.local-fs.single-disk-limit.bytes",
                    "task.local-fs.write-limit.bytes",
                    "task.spill.files.count.limit"),
            warned(
                    "A task has one slot; mapreduce.job.running.map.limit lets fewer run at once.",
                    "map.cpu.vcores",
                    "reduce.cpu.vcores"),
            warned(
                    "Workers have no labels.",
                    "job.node-label-expression",
                    "map.node-label-expression",
                    "reduce.node-label-expression"),
            warned(
                    "A job is its submitter's and the administrators'; see docs/operate/security.md.",
                    "cluster.acls.enabled",
                    "job.acl-modify-job",
                    "job.acl-view-job"),
            warned(
                    "A cluster with certificates encrypts all traffic; see docs/operate/security.md.",
                    "shuffle.ssl.enabled"),
            warned(
                    "Set rondo.log-level, or put a log4j.properties into the jar.",
                    "job.log4j-properties-file",
                    "map.log.level",
                    "reduce.log.level"),
            warned(
                    "A task's files are removed when it ends; its log stays.",
                    "task.files.preserve.failedtasks",
                    "task.files.preserve.filepattern"),
            warned("The committer's setupJob and commitJob are always called.", "job.committer.setup.cleanup.needed"),
            warned(
                    "Hadoop is Rondo's own. Give other jars with --libjars.",
                    "application.classpath",
                    "application.framework.path",
                    "job.classloader.system.classes"),
            warned("Set the variables where the workers start.", "admin.user.env"),
            meaningless(
                    "am.max-attempts",
                    "app-submission.cross-platform",
                    "client.libjars.wildcard",
                    "client.submit.file.replication",
                    "cluster.local.dir",
                    "ifile.*",
                    "job.am.node-label-expression",
                    "job.complete.cancel.delegation.tokens",
                    "job.emit-timeline-data",
                    "job.encrypted-intermediate-data*",
                    "job.end-notification.*",
                    "job.finish-when-all-reducers-done",
                    "job.local-fs.single-disk-limit.check.*",
                    "job.maxtaskfailures.per.tracker",
                    "job.redacted-properties",
                    "job.reduce.slowstart.completedmaps",
                    "job.reducer.*",
                    "job.send-token-conf",
                    "job.sharedcache.mode",
                    "job.skip.outdir",
                    "job.speculative.*",
                    "job.tags",
                    "job.ubertask.*",
                    "jobhistory.*",
                    "jvm.system-properties-to-log",
                    "map.output.compress*",
                    "map.skip.*",
                    "map.sort.class",
                    "outputcommitter.factory.scheme.s3a",
                    "reduce.input.buffer.percent",
                    "reduce.merge.*",
                    "reduce.shuffle.*",
                    "reduce.skip.*",
                    "shuffle.*",
                    "task.combine.progress.records",
                    "task.exit.*",
                    "task.io.sort.factor",
                    "task.merge.progress.records",
                    "task.ping-for-liveliness-check.enabled",
                    "task.profile.*",
                    "task.skip.*",
                    "task.stuck.timeout-ms",
                    "task.userlog.limit.kb",
                    "yarn.app.mapreduce.*"));

    private HadoopSettings() {}

    private static Row followed(String... names) {
        return new Row(Kind.FOLLOWED, "", List.of(names));
    }

    private static Row warned(String advice, String... names) {
        return new Row(Kind.WARNED, advice, List.of(names));
    }

    private static Row meaningless(String... names) {
        return new Row(Kind.MEANINGLESS, "", List.of(names));
    }

    static Optional<Kind> kindOf(String key) {
        return Refusals.concern(key) ? Optional.of(Kind.REFUSED) : rowOf(key).map(Row::kind);
    }

    private static Optional<Row> rowOf(String key) {
        return TABLE.stream().filter(row -> row.has(key)).findFirst();
    }

    /** One for each setting that the job has changed in vain. A site's files are written for YARN, and give none. */
    static List<String> warnings(Configuration conf) {
        List<String> warnings = new ArrayList<>();
        for (Row row : TABLE) {
            for (String name : row.kind() == Kind.WARNED ? row.names() : List.<String>of()) {
                String key = "mapreduce." + name;
                if (!Submission.isDefault(conf, key)
                        && !isOfSite(conf, key)
                        && !conf.getTrimmed(key, "").equalsIgnoreCase(Defaults.VALUES.getTrimmed(key, ""))) {
                    warnings.add(key + " has no effect. " + row.advice());
                }
            }
        }
        return warnings;
    }

    static boolean isOfSite(Configuration conf, String key) {
        String[] sources = conf.getPropertySources(key);
        return sources != null && Stream.of(sources).anyMatch(source -> source.endsWith("-site.xml"));
    }

    /** Needed only for a program that copies each property, or changes one of these. */
    private static final class Defaults {
        static final Configuration VALUES = new Configuration(false);

        static {
            VALUES.setClassLoader(HadoopSettings.class.getClassLoader());
            VALUES.addResource("mapred-default.xml");
        }
    }
}
