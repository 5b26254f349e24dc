package io.rondo.jobmaster.client.protocol;

import io.rondo.base.error.Finding;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the partitions that a job replaces in one output, while another output of the same input would keep their old rows. A manifest
 * lists such a partition as outdated if its attempt has not written it, and as replaced if it has. Whoever prepares an output adds all
 * chosen manifests. For one thread.
 */
public final class StalePartitions {
    private final SortedSet<String> outdated = new TreeSet<>();
    private final Set<String> replaced = new HashSet<>();

    public void add(TaskManifest manifest) {
        outdated.addAll(manifest.outdatedPartitions());
        replaced.addAll(manifest.replacedPartitions());
    }

    /** Throws USER {@code stale-partition}. The tasks of a job that accepts that list nothing. */
    public void requireNone() {
        outdated.removeAll(replaced);
        if (!outdated.isEmpty()) {
            throw Finding.STALE_PARTITION.error("The job has no record for " + outdated.first()
                    + ", so the old rows would stay there, although it replaces that partition in another output"
                    + (outdated.size() > 1 ? ". So it is with " + (outdated.size() - 1) + " more" : "")
                    + ". To empty it, name the job's partitions with replacingPartition on the output.");
        }
    }
}
