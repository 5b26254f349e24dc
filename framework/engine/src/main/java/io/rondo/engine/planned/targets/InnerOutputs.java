package io.rondo.engine.planned.targets;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Refuses to read a job's output as part of the directory in which it lies, as {@code logs/summary} does in {@code logs}. A
 * directory that holds nothing but the directories of jobs is one table, and so are its partitions.
 */
final class InnerOutputs {
    private InnerOutputs() {}

    /** @param paths the URIs that one input names */
    static void requireNone(List<String> paths, List<Found> files) {
        if (files.stream().noneMatch(InnerOutputs::isPart)) {
            return;
        }
        for (String path : paths) {
            String inside = plain(path).replaceFirst("/*$", "/");
            List<Found> within = files.stream()
                    .filter(found -> plain(found.file().uri()).startsWith(inside))
                    .toList();
            if (within.stream().anyMatch(found -> isOwn(found, inside))) {
                Set<String> seen = new HashSet<>();
                within.stream().filter(InnerOutputs::isPart).forEach(part -> requireNoneAbove(part, inside, seen));
            }
        }
    }

    /** Whether a file is no job's, or lies in the input itself or in one of its partitions. */
    private static boolean isOwn(Found found, String input) {
        String uri = plain(found.file().uri());
        int slash = uri.indexOf('/', input.length());
        return !isPart(found) || slash < 0 || uri.lastIndexOf('=', slash) >= input.length();
    }

    private static void requireNoneAbove(Found part, String input, Set<String> seen) {
        String uri = part.file().uri();
        int top = uri.length() - plain(uri).length() + input.length();
        for (int slash = uri.indexOf('/', top); slash >= 0; slash = uri.indexOf('/', slash + 1)) {
            String directory = uri.substring(0, slash);
            if (directory.indexOf('=', top) < 0 && seen.add(directory) && hasSuccess(part, directory)) {
                Warnings.refuse(
                        Finding.INPUT_HOLDS_OUTPUT,
                        "An input holds " + LocalStorage.readable(directory)
                                + ", which a job has written, beside files of its own."
                                + " Move that output, begin its name with _, or name the files to read with a pattern.");
            }
        }
    }

    private static boolean hasSuccess(Found part, String directory) {
        try {
            return part.storage().stat(directory + "/" + BucketLayout.SUCCESS).isPresent();
        } catch (IOException e) {
            throw RondoException.user("input-unreadable", "The input " + directory + " cannot be read: " + e, e);
        }
    }

    /** Without the scheme and the slashes after it, which a listing may spell in another way. */
    private static String plain(String uri) {
        int start = uri.indexOf(':') + 1;
        while (uri.startsWith("/", start)) {
            start++;
        }
        return uri.substring(start);
    }

    private static boolean isPart(Found found) {
        String uri = found.file().uri();
        return uri.startsWith("part-", uri.lastIndexOf('/') + 1);
    }
}
