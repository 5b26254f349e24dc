package io.rondo.mapreduce.client;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.JobSubmissionFiles;
import org.slf4j.LoggerFactory;

/**
 * Stages what {@code -files}, {@code -archives} and {@code -libjars} name, where Hadoop cannot: it drops the scheme of its
 * own copies, and then seeks them in the default file system. It leaves alone what is in the right file system already.
 */
final class CacheCopies implements AutoCloseable {
    private static final List<String> OPTIONS = List.of("tmpfiles", "tmparchives", "tmpjars");

    private final Configuration conf;
    private final Path directory;
    private final FileSystem staging;
    private final Map<String, String> given = new HashMap<>();
    private int copied;

    /** @param directory not the job's own, which Hadoop wants to make */
    CacheCopies(Configuration conf, Path directory) throws IOException {
        this.conf = conf;
        this.directory = directory;
        this.staging = directory.getFileSystem(conf);
    }

    /** Points the options to the copies. */
    void make() throws IOException {
        URI preset = FileSystem.getDefaultUri(conf);
        if (staging.getUri().getScheme().equals(preset.getScheme())
                && Objects.equals(staging.getUri().getAuthority(), preset.getAuthority())) {
            return;
        }
        for (String option : OPTIONS) {
            String[] entries = conf.getStrings(option, new String[0]);
            for (int i = 0; i < entries.length; i++) {
                entries[i] = staged(entries[i]);
            }
            if (entries.length > 0) {
                given.put(option, conf.getRaw(option));
                conf.setStrings(option, entries);
            }
        }
    }

    private String staged(String entry) throws IOException {
        try {
            URI uri = new URI(entry);
            Path path = new Path(uri.getScheme(), uri.getAuthority(), uri.getPath());
            FileSystem files = path.getFileSystem(conf);
            if (FileUtil.compareFs(files, staging)) {
                return entry;
            }
            Path copy = new Path(new Path(directory, Integer.toString(copied++)), path.getName());
            staging.mkdirs(directory, JobSubmissionFiles.JOB_DIR_PERMISSION);
            FileUtil.copy(files, path, staging, copy, false, conf);
            return staging.makeQualified(copy).toUri() + (uri.getFragment() == null ? "" : "#" + uri.getRawFragment());
        } catch (URISyntaxException e) {
            throw new IOException("The distributed cache cannot take " + entry + ": " + e.getReason(), e);
        }
    }

    /** The configuration may serve another job, when these copies are gone. */
    void restoreOptions() {
        given.forEach(conf::set);
    }

    @Override
    public void close() {
        try {
            if (copied > 0) {
                staging.delete(directory, true);
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(CacheCopies.class)
                    .debug("{} stays until the staging area is removed.", directory, e);
        }
    }
}
