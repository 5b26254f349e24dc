package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.ProcessLog;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Protection;
import io.rondo.engine.data.storage.Protection.Loss;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.data.storage.Usage;
import io.rondo.engine.planned.listing.InputFiles;
import io.rondo.jobmaster.client.protocol.SuccessFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link Protection} of what is at the destination of a {@link ForeignOutput}. */
final class OutputProtection {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.NOTICES);

    private final OutputStorage storage;
    private final String destination;

    OutputProtection(OutputStorage storage, String destination) {
        this.storage = storage;
        this.destination = destination;
    }

    /**
     * Makes a directory for the job's files, in its hidden directory. If the output exists, the hidden directory is
     * closed to those who may only read it, since a partition may be less open than the output as a whole.
     */
    void makeDirectory(String hidden, String directory) throws IOException {
        Optional<Entry> present = storage.stat(destination);
        if (present.isPresent()) {
            storage.protection().makeForWriters(destination, hidden);
        }
        if (present.filter(Entry::directory).isPresent()) {
            storage.protection().makeLike(destination, directory);
        } else {
            storage.makeDirectories(directory);
        }
    }

    /** Refuses a job before its tasks run, if what it cannot replace fills the output's quota. */
    void requireAnyRoom(Kept kept) throws IOException {
        storage.protection()
                .usage(destination)
                .map(now -> kept == Kept.ALL ? now : now.emptied())
                .ifPresent(staying -> staying.plus(Usage.LEAST).requireWithinQuota(destination));
    }

    /** Refuses a replacement that exceeds the output's quota. */
    void requireRoomFor(String replacement) throws IOException {
        Optional<Usage> old = storage.protection().usage(destination).filter(Usage::hasQuota);
        if (old.isPresent()) {
            Usage needed = storage.protection().usage(replacement).orElse(Usage.NOTHING);
            old.get().minus(old.get()).plus(needed).requireWithinQuota(destination);
        }
    }

    /** @param own a directory of the job */
    void requireReplaceable(String own) throws IOException {
        Optional<String> obstacle = storage.protection().obstacleToReplacing(destination, own);
        if (obstacle.isPresent()) {
            throw RondoException.user(
                    "output-unusable",
                    "The output " + destination + " cannot be overwritten, since it " + obstacle.get() + ".");
        }
    }

    /** Called just before the rename, so that what was set while the job ran counts too. */
    void passOn(String old, String replacement) throws IOException {
        Set<Loss> lost = EnumSet.noneOf(Loss.class);
        String model = old;
        if (storage.stat(replacement).filter(Entry::directory).isPresent()) {
            passOnWithin(old, replacement, lost);
            model = passOnAcrossLayouts(old, replacement, lost);
        }
        storage.protection().copyQuota(old, replacement);
        lost.addAll(storage.protection().copy(model, replacement));
        warnOf(lost);
    }

    /** For a job that replaces partitions, and keeps their directories. */
    void passOnToPartitions(String replacement) throws IOException {
        Set<Loss> lost = EnumSet.noneOf(Loss.class);
        passOnWithin(destination, replacement, lost);
        warnOf(lost);
    }

    /**
     * Protects each new directory like the old one of its name. Any row of a partition may be in any of its new files, so they all
     * become like the most closed of the old ones.
     */
    private void passOnWithin(String old, String replacement, Set<Loss> lost) throws IOException {
        Map<String, Entry> before = new HashMap<>();
        try {
            storage.list(old).forEach(entry -> before.put(storage.name(entry), entry));
        } catch (AccessDeniedException closed) {
            return; // and so will the new directory be
        }
        Optional<Entry> closest = mostClosed(before);
        for (Entry entry : storage.list(replacement)) {
            String name = storage.name(entry);
            Optional<Entry> model = entry.directory() || name.equals(SuccessFile.NAME)
                    ? Optional.ofNullable(before.get(name)).filter(same -> same.directory() == entry.directory())
                    : closest;
            if (model.isPresent()) {
                if (entry.directory()) {
                    passOnWithin(model.get().uri(), entry.uri(), lost);
                }
                if (storage.protection().copy(model.get().uri(), entry.uri()).contains(Loss.GROUP_OR_MODE)) {
                    lost.add(Loss.GROUP_OR_MODE);
                }
            }
        }
    }

    /**
     * If the output is partitioned in another way than before, any old row may be in any new file. So these become like the most
     * closed old file. Returns the model for the output as a whole, which then is its most closed directory.
     */
    private String passOnAcrossLayouts(String old, String replacement, Set<Loss> lost) throws IOException {
        Map<String, Entry> before = new TreeMap<>();
        Map<String, Entry> after = new TreeMap<>();
        collect(old, "", before);
        collect(replacement, "", after);
        if (layouts(after).isEmpty() || layouts(after).containsAll(layouts(before))) {
            return old;
        }
        String closest = mostClosed(before).orElseThrow().uri();
        for (Entry entry : after.values()) {
            if (!entry.directory()
                    && storage.protection().copy(closest, entry.uri()).contains(Loss.GROUP_OR_MODE)) {
                lost.add(Loss.GROUP_OR_MODE);
            }
        }
        String model = old;
        for (Entry entry : before.values()) {
            if (entry.directory() && readers(entry.uri()) < readers(model)) {
                model = entry.uri();
            }
        }
        return model;
    }

    private int readers(String directory) throws IOException {
        return storage.protection().openness(directory) & Protection.openness(055, false);
    }

    /** Adds what is not hidden, by its path. */
    private void collect(String directory, String path, Map<String, Entry> found) throws IOException {
        try {
            for (Entry entry : storage.list(directory)) {
                String name = storage.name(entry);
                if (!InputFiles.hidden(name)) {
                    found.put(path + name, entry);
                    if (entry.directory()) {
                        collect(entry.uri(), path + name + "/", found);
                    }
                }
            }
        } catch (AccessDeniedException closed) {
            // The directory's own mode tells that.
        }
    }

    /** The paths of the files without their names and values, such as {@code day=/hour=/}. */
    private static Set<String> layouts(Map<String, Entry> entries) {
        return entries.entrySet().stream()
                .filter(entry -> !entry.getValue().directory())
                .map(entry -> entry.getKey().replaceAll("[^/]*$|[^/=]*(?=/)", ""))
                .collect(Collectors.toSet());
    }

    private Optional<Entry> mostClosed(Map<String, Entry> entries) throws IOException {
        Entry closest = null;
        int least = Integer.MAX_VALUE;
        for (Map.Entry<String, Entry> entry : new TreeMap<>(entries).entrySet()) {
            if (!entry.getValue().directory() && !InputFiles.hidden(entry.getKey())) {
                int openness = storage.protection().openness(entry.getValue().uri());
                if (openness < least) {
                    least = openness;
                    closest = entry.getValue();
                }
            }
        }
        return Optional.ofNullable(closest);
    }

    private void warnOf(Set<Loss> lost) {
        if (lost.contains(Loss.OWNER)) {
            LOG.warn(
                    "The output {} cannot keep its owner, since only the superuser may set one. Check that its former"
                            + " owner can still use it, for example as a member of its group.",
                    LocalStorage.readable(destination));
        }
        if (lost.contains(Loss.GROUP_OR_MODE)) {
            LOG.warn(
                    "The output {} cannot keep its group and mode, since this user may not set them. Check who can read"
                            + " it, and run the job as a member of that group.",
                    LocalStorage.readable(destination));
        }
    }
}
