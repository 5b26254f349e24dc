package io.rondo.mapreduce.job;

import io.rondo.api.Args;
import io.rondo.base.config.SettingKey;
import io.rondo.dfs.hadoop.HdfsPaths;
import io.rondo.dfs.hadoop.JobFileSystems;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.JobID;
import org.apache.hadoop.mapreduce.JobSubmissionFiles;
import org.apache.hadoop.mapreduce.split.JobSplit.TaskSplitMetaInfo;
import org.apache.hadoop.mapreduce.split.SplitMetaInfoReader;

/**
 * A job whose configuration, splits and cache files Hadoop's client has written to a directory that all tasks can read.
 * The files do not change once the job is submitted. Methods that read them throw {@link UncheckedIOException}.
 *
 * @param id Hadoop's id of the job, which is chosen before Rondo's
 * @param given the configuration of a job that has no {@code job.xml}, such as a sink of a Rondo program
 */
public record StagedJob(Path directory, JobID id, Optional<JobConf> given) {
    private static final int MAX_REMEMBERED = 8;

    /** Parsing a job's configuration takes longer than a small task does. The latest used comes last. */
    private static final Map<StagedJob, JobConf> PARSED = new LinkedHashMap<>(MAX_REMEMBERED, 1, true);

    public StagedJob(Path directory, JobID id) {
        this(directory, id, Optional.empty());
    }

    /** Each step of a commit is given a configuration of its own, for the same job. */
    @Override
    public boolean equals(Object other) {
        return other instanceof StagedJob job && directory.equals(job.directory) && id.equals(job.id);
    }

    @Override
    public int hashCode() {
        return directory.hashCode();
    }

    /** The job that a program's {@link #arguments} name. In a task, its paths have that task's rights from now on. */
    public static StagedJob of(Args args) {
        StagedJob job = new StagedJob(new Path(args.get(1)), JobID.forName(args.get(0)));
        JobFileSystems.useThoseOfThread(job.directory.toUri().getAuthority());
        JobFileSystems.useThoseOfThread(job.parsed().get(SettingKey.CLUSTER.key()));
        HdfsPaths.leadToStore(job.parsed());
        return job;
    }

    public List<String> arguments() {
        return List.of(id.toString(), directory.toString());
    }

    /** The file {@code job.xml}. */
    public Path confFile() {
        return JobSubmissionFiles.getJobConfPath(directory);
    }

    /** The file with the job's {@code Credentials}, in Hadoop's token storage format. It is absent if there are none. */
    public Path credentialsFile() {
        return new Path(directory, "job.credentials");
    }

    /** A copy of the job's configuration, which loads classes with this thread's context class loader. */
    public JobConf conf() {
        JobConf conf = new JobConf(given.orElseGet(this::parsed));
        conf.setClassLoader(Thread.currentThread().getContextClassLoader());
        return conf;
    }

    private JobConf parsed() {
        synchronized (PARSED) {
            JobConf known = PARSED.get(this);
            if (known != null) {
                return known;
            }
        }
        JobConf conf = parse();
        synchronized (PARSED) {
            PARSED.put(this, conf);
            if (PARSED.size() > MAX_REMEMBERED) {
                PARSED.remove(PARSED.keySet().iterator().next());
            }
        }
        return conf;
    }

    /** The file has the defaults too, as they were on the client. */
    private JobConf parse() {
        JobConf conf = new JobConf(false);
        conf.setClassLoader(StagedJob.class.getClassLoader()); // the job's would be kept from being unloaded
        try (InputStream in = directory.getFileSystem(defaults()).open(confFile())) {
            conf.addResource(in, "job.xml");
            conf.size(); // reads the stream
            JobFileSystems.adapt(conf);
            LocalFiles.choose(conf, conf);
            return conf;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static Configuration defaults() {
        Configuration defaults = new Configuration();
        defaults.setClassLoader(StagedJob.class.getClassLoader());
        LocalFiles.choose(defaults, defaults);
        return defaults;
    }

    /** Where each split is in the file of splits, with its size and hosts; in the order of the map tasks. */
    public List<TaskSplitMetaInfo> splits() {
        JobConf conf = conf();
        try {
            return List.of(SplitMetaInfoReader.readSplitMetaInfo(id, directory.getFileSystem(conf), conf, directory));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private UncheckedIOException unreadable(IOException cause) {
        return new UncheckedIOException("The files of " + id + " in " + directory + " cannot be read: " + cause, cause);
    }
}
