package io.rondo.mapreduce.job;

import io.rondo.base.text.Excerpt;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hadoop.mapreduce.JobID;

/**
 * The name that a Hadoop job has in Rondo: {@code word count (job_1766770000000_0001)}. The master searches names, in
 * its history too, so any client finds a job by Hadoop's id.
 */
public final class JobNames {
    /** A part of every such name. */
    public static final String MARK = "(job_";

    /** The master searches only the first 200 characters, in lower case, which can be twice as long. */
    private static final int MAX_NAME = 75;

    private static final Pattern FORM = Pattern.compile("(?s)(?:(.*) )?\\((job_[^_() ]+_\\d{1,9})\\)");

    private JobNames() {}

    /** A job's id and name in Hadoop. */
    public record Named(JobID id, String name) {}

    public static String of(JobID id, String name) {
        return (name.isEmpty() ? "" : Excerpt.shortened(name, MAX_NAME) + " ") + "(" + id + ")";
    }

    /** Empty for the name of a job that is not Hadoop's. */
    public static Optional<Named> parse(String name) {
        Matcher parts = FORM.matcher(name);
        return parts.matches()
                ? Optional.of(new Named(JobID.forName(parts.group(2)), parts.group(1) == null ? "" : parts.group(1)))
                : Optional.empty();
    }
}
