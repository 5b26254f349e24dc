package io.rondo.iceberg.write;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.iceberg.catalog.StorageIo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.LocationUtil;

/**
 * The manifests, manifest lists and deletes of a job's tries to publish. Table buckets take only the library's names, which
 * have a UUID. So that UUID is the try's tag: it begins alike for all tries of a job, and ends at random.
 */
final class JobManifests {
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The length of a UUID's text before its last group. */
    private static final int JOB_PART = 24;

    private final JobFiles metadata;
    private final JobFiles data;
    private final String jobPart;

    JobManifests(Table table, String job) {
        String directory = ((HasTableOperations) table).operations().metadataFileLocation("");
        metadata = new JobFiles(StorageIo.of(table), LocationUtil.stripTrailingSlash(directory));
        data = JobFiles.data(table, job);
        jobPart = UUID.nameUUIDFromBytes(job.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, JOB_PART);
    }

    String newTag() {
        return jobPart + UUID.randomUUID().toString().substring(JOB_PART);
    }

    /** Where a try puts the file for which the library has chosen a name. */
    String location(String name, String tag) {
        Matcher uuid = UUID_TEXT.matcher(name);
        return metadata.location(uuid.find() ? uuid.replaceFirst(tag) : tag + "-" + name);
    }

    /** Empty if no try of this job has written the file. */
    Optional<String> tagOf(String location) {
        return UUID_TEXT
                .matcher(location.substring(location.lastIndexOf('/') + 1))
                .results()
                .map(MatchResult::group)
                .filter(tag -> tag.startsWith(jobPart))
                .findFirst();
    }

    /** Writes and removes a file of each kind, so that a storage that refuses them does so before the decision. */
    void probe() throws IOException {
        for (String name : probes()) {
            metadata.ensure(name, "");
        }
        metadata.delete(probes());
    }

    /** For a job that was killed while it probed. */
    void removeProbes() throws IOException {
        try {
            metadata.delete(probes());
        } catch (RondoException e) {
            if (e.kind() != ErrorKind.USER) { // a storage that refuses a name also refuses to delete it
                throw e;
            }
        }
    }

    private List<String> probes() {
        String tag = jobPart + "000000000000";
        return List.of(tag + "-m0.avro", "snap-0-0-" + tag + ".avro");
    }

    /** Removes what the job's other tries have written. */
    void keepOnly(String winner) throws IOException {
        for (JobFiles files : List.of(metadata, data)) {
            files.abortUploads(location -> hasLost(location, winner));
            files.deleteAndCheck(
                    files.names().stream().filter(name -> hasLost(name, winner)).collect(Collectors.toSet()));
        }
    }

    private boolean hasLost(String location, String winner) {
        return tagOf(location).filter(tag -> !tag.equals(winner)).isPresent();
    }
}
