package io.rondo.engine.data.storage;

import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names within an output in a bucket, on which its writer and its readers agree. */
public final class BucketLayout {
    public static final String SUCCESS = "_SUCCESS";

    /** Holds the reservation and the plans of a job that is under way. It is no part of the output. */
    public static final String HIDDEN = "_rondo";

    public static final String RESERVATION = HIDDEN + "/reserved";

    private static final int RANDOM_DIGITS = 8;
    private static final Pattern SUFFIX = Pattern.compile("(?s).*part-[mr]-[0-9]+([^/]*)");
    private static final Pattern OF_JOB = Pattern.compile("part-[mr]-[0-9]+-[0-9a-f-]{36}-[0-9a-f]{8}[^/]*$");

    private BucketLayout() {}

    /**
     * Turns {@code part-r-00003.csv} into {@code part-r-00003-SUBMISSION-RANDOM.csv}. No key may be used twice: the new
     * output lies beside the old one for a while, and deleting a key can cancel its pending upload. An attempt's number
     * would not do, since Spark repeats it when it runs a stage again.
     */
    public static String uniquePath(String path, String submission) {
        return tagged(path, submission + "-" + UUID.randomUUID().toString().substring(0, RANDOM_DIGITS));
    }

    /** Turns {@code part-r-00003.csv} into {@code part-r-00003-TAG.csv}, so a job's files keep their order. */
    public static String tagged(String path, String tag) {
        Matcher part = SUFFIX.matcher(path);
        int end = part.matches() ? part.start(1) : path.length();
        return path.substring(0, end) + "-" + tag + path.substring(end);
    }

    /** Whether the URI ends in a {@link #uniquePath}. */
    public static boolean isNamedAfterJob(String uri) {
        return OF_JOB.matcher(uri).find();
    }

    /** How the URIs of all objects below a directory begin. */
    public static String prefix(BucketStorage bucket, String directory) {
        String child = bucket.resolve(directory, HIDDEN);
        return child.substring(0, child.length() - HIDDEN.length());
    }

    /** The objects below a directory, without the markers by which consoles show empty folders. */
    public static List<Entry> objects(BucketStorage bucket, String directory) throws IOException {
        return bucket.listTree(directory).stream()
                .filter(entry -> !entry.directory() && !entry.uri().endsWith("/"))
                .toList();
    }

    /** Whether anything is at an output's place, on any storage. A reservation does not count. */
    public static boolean isTaken(Storage storage, String output) throws IOException {
        Optional<Entry> entry = storage.stat(output);
        if (entry.isPresent() && entry.get().directory() && storage instanceof BucketStorage bucket) {
            String hidden = prefix(bucket, output) + HIDDEN + "/";
            return objects(bucket, output).stream()
                    .anyMatch(object -> !object.uri().startsWith(hidden));
        }
        return entry.isPresent();
    }
}
