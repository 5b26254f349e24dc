package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage.Content;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.ListedFiles;
import io.rondo.engine.planned.listing.ListedFiles.Listed;
import io.rondo.jobmaster.client.protocol.SuccessFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What an output in a bucket holds before a job adds to it. Paths are relative to the output. */
final class BucketContents {
    private static final String INNER_SUCCESS = "/" + SuccessFile.NAME;

    private final String inside;
    private final Map<String, Entry> objects = new TreeMap<>();

    /**
     * @param inside how the URIs of the output's objects begin
     * @param objects without those of the job itself
     */
    BucketContents(String inside, List<Entry> objects) {
        this.inside = inside;
        objects.forEach(object -> this.objects.put(object.uri().substring(inside.length()), object));
    }

    /** Throws USER {@code output-unusable} unless readers would find the files once {@code _SUCCESS} lists them. */
    void requireRoomFor(List<String> paths) {
        for (String path : paths) {
            Optional<String> inner = innerOutput(path);
            if (inner.isPresent()) {
                throw RondoException.user(
                        "output-unusable",
                        "The output " + inside + inner.get()
                                + " was written by a job of its own, and readers follow its"
                                + " _SUCCESS. Write to that directory itself, or remove that _SUCCESS.");
            }
        }
    }

    /** The directory above a path whose own {@code _SUCCESS} may list its files. Hadoop's and Spark's are empty. */
    private Optional<String> innerOutput(String path) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            Entry success = objects.get(path.substring(0, slash) + INNER_SUCCESS);
            if (success != null && success.length() > 0) {
                return Optional.of(path.substring(0, slash));
            }
        }
        return Optional.empty();
    }

    /** The URIs of the objects that lie directly in the directories of these files. */
    List<String> inPartitionsOf(List<String> paths) {
        Map<String, List<String>> names = new HashMap<>();
        paths.forEach(path -> names.put(directory(path), new ArrayList<>()));
        List<String> uris = new ArrayList<>();
        objects.forEach((path, object) -> {
            List<String> beside = names.get(directory(path));
            if (beside != null && !path.equals(SuccessFile.NAME)) {
                beside.add(path.substring(directory(path).length()));
                uris.add(object.uri());
            }
        });
        names.forEach((partition, files) -> {
            if (!objects.containsKey(SuccessFile.NAME) && !ForeignOutput.looksLikePartition(partition, files)) {
                throw ForeignOutput.notWrittenByJob(inside + partition);
            }
        });
        return uris;
    }

    private static String directory(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /**
     * The files that the new {@code _SUCCESS} lists beside the job's: those of the old one that are still there, and all
     * that other programs have written. A job's file that the old one leaves out was replaced, and stays out.
     *
     * @param replaced URIs
     */
    List<SuccessFile.Part> kept(Optional<Content> oldSuccess, List<String> replaced) {
        Optional<Map<String, Listed>> listed = oldSuccess.flatMap(old -> ListedFiles.in(old.bytes()));
        Set<String> gone = new HashSet<>(replaced);
        List<SuccessFile.Part> parts = new ArrayList<>();
        objects.forEach((path, object) -> {
            Optional<Listed> before = listed.map(files -> files.get(path));
            boolean leftOver = listed.isPresent() && before.isEmpty() && BucketLayout.isNamedAfterJob(path);
            if (!leftOver
                    && !gone.contains(object.uri())
                    && !isHidden(path)
                    && innerOutput(path).isEmpty()) {
                OptionalInt crc = before.filter(file -> file.length() == object.length())
                        .map(Listed::crc)
                        .orElse(OptionalInt.empty());
                parts.add(new SuccessFile.Part(path, object.length(), crc));
            }
        });
        return parts;
    }

    private static boolean isHidden(String path) {
        return Stream.of(path.split("/")).anyMatch(name -> name.startsWith(".") || name.startsWith("_"));
    }
}
