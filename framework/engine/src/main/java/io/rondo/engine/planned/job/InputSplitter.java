package io.rondo.engine.planned.job;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.Source;
import io.rondo.api.io.Split;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.RowGroups;
import io.rondo.engine.planned.io.SourceSplits;
import io.rondo.engine.planned.listing.InputFiles;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.engine.planned.stage.JobLimits;
import io.rondo.engine.planned.stage.ObjectStep;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.TappedInput;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.Decompression;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Cuts a plan's inputs into splits, one for each map task. Files are cut at their blocks, and larger blocks at the
 * split size. Blocks and small files on the same host are packed together up to that size, so that ten thousand tiny
 * files do not make ten thousand tasks.
 */
final class InputSplitter {
    /** The approximate size of decompressed text in relation to its compressed size. */
    private static final int GROWTH = 4;

    /** Limits the size of a split's description. */
    static final int MAX_SLICES = 2_000;

    /** A tiny split size gives each small file a task, and not each of its bytes. */
    private static final int MIN_SLICE_BYTES = 8 << 10;

    /** The bytes that a split takes at least, as objects and in the job's file. */
    private static final int HEAP_PER_SPLIT = 400;

    /** How the files of an input become splits, from the freest way to the strictest. */
    enum Cut {
        /** Its tasks write no file, and read only columns. */
        COLUMNS_TO_SHUFFLE,
        /** They write no file. */
        TO_SHUFFLE,
        /** Splits get smaller if slots would idle. */
        FITTED,
        /** They have the split size. */
        FIXED,
        /** They also have the files in their order, wherever these lie. */
        IN_ORDER,
        /** None has slices of two files. */
        ONE_FILE,
        /** Each is one whole file. */
        WHOLE_FILES
    }

    private final Function<String, Storage> storages;
    private final long splitBytes;
    private final MapTasks tasks;
    private final Map<String, String> settings;

    /**
     * @param storages finds the storage of a URI
     * @param splitBytes the size up to which slices are packed together
     * @param settings those of the job, which may name the compression of its inputs
     */
    InputSplitter(Function<String, Storage> storages, long splitBytes, Map<String, String> settings, MapTasks tasks) {
        this.tasks = tasks;
        this.storages = storages;
        this.splitBytes = splitBytes;
        this.settings = settings;
    }

    List<InputSplit> split(JobPlan plan, Workload.Inputs inputs, IntFunction<Cut> cuts) {
        List<InputSplit> splits = new ArrayList<>();
        long ofJob = inputs.files().values().stream()
                .mapToLong(InputSplitter::bytesOf)
                .sum();
        for (int input = 0; input < plan.inputs().size(); input++) {
            InputPlan<?, ?> description = plan.inputs().get(input);
            if (description.source().isPresent()) {
                splits.addAll(fromSource(
                        input, description.source().get(), inputs.newSplits().get(input)));
            } else {
                Input<?, ?> files = description.files().orElseThrow();
                Cut cut = cuts.apply(input);
                boolean uncut = cut == Cut.WHOLE_FILES
                        || description
                                .tapped()
                                .filter(TappedInput::setsFilesAside)
                                .isPresent();
                splits.addAll(fromFiles(
                        input,
                        files,
                        inputs.files().get(input),
                        uncut,
                        plan.numbers(input) || cut.compareTo(Cut.IN_ORDER) >= 0,
                        cut,
                        ofJob));
            }
        }
        requireTaskLimit(splits.size());
        return splits;
    }

    private static long bytesOf(List<Found> files) {
        return files.stream().mapToLong(found -> found.file().length()).sum();
    }

    /** Merges all splits of the inputs that one task must read. */
    static void readAlone(JobPlan plan, List<ObjectStep> objectSteps, List<List<InputSplit>> byInput) {
        for (ObjectStep found : objectSteps) {
            if (found.alone()
                    && plan.steps().get(found.step()).action() instanceof Action.Read read
                    && byInput.get(read.input()).size() > 1) {
                List<InputSplit> splits = byInput.get(read.input());
                List<FileSlice> all = splits.stream()
                        .flatMap(split -> split.slices().stream())
                        .toList();
                if (splits.get(0).ofSource().isEmpty() && all.size() <= MAX_SLICES) {
                    byInput.set(read.input(), List.of(new InputSplit(read.input(), all)));
                } else if (found.needsFiles()) {
                    found.refuseLostFiles();
                }
            }
        }
    }

    private static void requireTaskLimit(int splits) {
        if (splits > JobLimits.MAX_TASKS) {
            throw RondoException.user(
                    "too-many-tasks",
                    "The input makes more than " + JobLimits.MAX_TASKS
                            + " map tasks. Raise rondo.split-size, or have the program make fewer.");
        }
        long heap = Runtime.getRuntime().maxMemory();
        if (splits > heap / HEAP_PER_SPLIT) {
            throw RondoException.user(
                    "too-many-tasks",
                    "The input makes more than " + heap / HEAP_PER_SPLIT
                            + " map tasks, too many to plan with a heap of " + (heap >> 20)
                            + " MiB. Raise rondo.split-size, have the program make fewer, or raise the heap with RONDO_HEAP_MB.");
        }
    }

    /** @param known null unless the source is incremental */
    private List<InputSplit> fromSource(int input, Source<?, ?, ?> source, List<? extends Split> known) {
        return new SourceCalls(storages).asking(source, () -> {
            List<? extends Split> splits = known != null
                    ? known
                    : ConnectorFailure.calling(
                            source.name(),
                            () -> Objects.requireNonNull(source.splits(splitBytes), "splits returned null"));
            requireTaskLimit(splits.size());
            return SourceSplits.of(input, source, splits);
        });
    }

    /**
     * @param uncut whether one task must read all of a file
     * @param inOrder whether the splits must have the files in their order, wherever these lie
     */
    private List<InputSplit> fromFiles(
            int input,
            Input<?, ?> description,
            List<Found> files,
            boolean uncut,
            boolean inOrder,
            Cut cut,
            long ofJob) {
        Packer packer = new Packer(
                input, inOrder, tasks.splitBytes(bytesOf(files), ofJob, description.format(), cut, splitBytes));
        Optional<String> compression = WholeFiles.namedCompression(description, settings);
        try {
            for (Found found : files) {
                add(packer, found, description.format(), compression, uncut);
                if (cut.compareTo(Cut.ONE_FILE) >= 0) {
                    packer.closeAll();
                }
            }
        } catch (IOException e) {
            throw InputFiles.unreadable(description.name(), e);
        }
        return packer.finish();
    }

    private void add(Packer packer, Found found, InputFormat<?, ?> format, Optional<String> compression, boolean uncut)
            throws IOException {
        Storage storage = found.storage();
        Storage.Entry file = found.file();
        List<FileSlice> blocks = storage.blocks(file);
        long most = Math.max(MIN_SLICE_BYTES, packer.most);
        List<String> hosts = blocks.isEmpty() ? List.of() : blocks.get(0).hosts();
        FileSlice all = new FileSlice(file.uri(), file.identity(), 0, file.length(), file.length(), hosts, compression);
        if (uncut && !blocks.isEmpty()) { // its task judges it, whatever its name or its first bytes say
            packer.add(all, file.length());
            return;
        }
        Optional<Decompression> named = format.decompresses() ? Compressions.declared(all) : Optional.empty();
        // A task that reads a later slice cannot see the first bytes, so a file that only they tell stays whole.
        boolean whole = named.isEmpty()
                && compression.isEmpty()
                && format.decompresses()
                && (blocks.size() > 1 || file.length() > most)
                && compressed(storage, blocks);
        if (blocks.isEmpty()) {
            packer.add(new FileSlice(file.uri(), file.identity(), 0, 0, 0, List.of()), 0);
        } else if (format.splittable() && named.isEmpty() && !whole) {
            // Blocks that lie on no host are no reason for an uneven cut.
            boolean fitted = packer.most < splitBytes;
            NavigableSet<Long> groups = fitted && file.length() > most ? rowGroups(format, storage, all) : null;
            for (FileSlice block : fitted && hosts.isEmpty() ? List.of(all) : blocks) {
                cut(block, compression, most, 1, groups, packer);
            }
        } else if (format.splittable() && !whole && cuttable(storage, blocks.get(0), named.get())) {
            // Compressed bytes take longer to process, so the pieces are smaller.
            blocks.forEach(block -> cut(block, compression, Math.max(1, packer.most / GROWTH), GROWTH, null, packer));
        } else {
            packer.add(all, named.isPresent() || whole ? GROWTH * file.length() : file.length());
        }
    }

    /** Files of one slice are recognised by the task that reads them. */
    private static boolean compressed(Storage storage, List<FileSlice> blocks) throws IOException {
        FileSlice first = blocks.get(0);
        try (InputFile file = storage.open(first)) {
            return Compressions.ofHead(first.uri(), file).isPresent();
        }
    }

    /** A file with less than a task's share stays whole, so that many small files need not be opened here. */
    private boolean cuttable(Storage storage, FileSlice first, Decompression compression) throws IOException {
        if (first.fileLength() <= splitBytes / GROWTH) {
            return false;
        }
        try (InputFile file = storage.open(first)) {
            return compression.splittable(file);
        }
    }

    /** Null if they are not known. */
    private static NavigableSet<Long> rowGroups(InputFormat<?, ?> format, Storage storage, FileSlice whole) {
        if (!(format instanceof RowGroups groups)) {
            return null;
        }
        try (InputFile file = storage.open(whole)) {
            return groups.offsets(file);
        } catch (IOException | RuntimeException unreadable) {
            return null; // its task says what is wrong with the file
        }
    }

    /**
     * Cuts a block into slices of this many bytes, each of which counts {@code growth} times.
     *
     * @param groups unless it is null, a slice is made longer where it, or the rest, would have no row group
     */
    private static void cut(
            FileSlice block,
            Optional<String> compression,
            long most,
            int growth,
            NavigableSet<Long> groups,
            Packer packer) {
        long end = block.start() + block.length();
        for (long start = block.start(), length; start < end; start += length) {
            length = Math.min(most, end - start);
            if (groups != null) {
                SortedSet<Long> ahead = groups.subSet(start, end);
                length = ahead.isEmpty() ? length : Math.max(length, ahead.first() + 1 - start);
                length = ahead.isEmpty() || ahead.last() < start + length ? end - start : length;
            }
            packer.add(InputSplit.part(block, start, length, compression), growth * length);
        }
    }

    /**
     * Packs small slices together that share a host. Several splits are open at a time, since neighbours in a listing
     * are seldom on the same host. Splits are in the order of their first slices, so the same listing gives the same
     * splits.
     */
    private static final class Packer {
        private final int input;
        private final boolean inOrder;
        private final long most;
        private final List<Pack> all = new ArrayList<>();
        private final List<Pack> open = new ArrayList<>();

        Packer(int input, boolean inOrder, long most) {
            this.most = most;
            this.input = input;
            this.inOrder = inOrder;
        }

        /** @param bytes the size that counts for the split */
        void add(FileSlice slice, long bytes) {
            Pack near = open.stream()
                    .filter(pack -> inOrder || pack.near(slice))
                    .findFirst()
                    .orElse(null);
            if (near != null && near.full(bytes, most)) {
                open.remove(near);
                near = null;
            }
            if (near == null) {
                near = new Pack();
                all.add(near);
                requireTaskLimit(all.size());
                open.add(near);
            }
            near.add(slice, bytes);
        }

        /** Lets the next slice begin a split. */
        void closeAll() {
            open.clear();
        }

        /** Without any file there is one empty split, so that the job still writes an output. */
        List<InputSplit> finish() {
            return all.isEmpty()
                    ? List.of(new InputSplit(input, List.of()))
                    : all.stream()
                            .map(pack -> new InputSplit(input, pack.slices))
                            .toList();
        }
    }

    /** Slices that become one split. */
    private static final class Pack {
        private final List<FileSlice> slices = new ArrayList<>();
        /** The hosts that have all of the slices; empty if any host will do. */
        private List<String> hosts = List.of();

        private long bytes;

        boolean near(FileSlice slice) {
            return hosts.isEmpty()
                    || slice.hosts().isEmpty()
                    || slice.hosts().stream().anyMatch(hosts::contains);
        }

        boolean full(long more, long most) {
            return bytes + more > most || slices.size() >= MAX_SLICES;
        }

        void add(FileSlice slice, long counted) {
            slices.add(slice);
            bytes += counted;
            if (hosts.isEmpty()) {
                hosts = slice.hosts();
            } else if (!slice.hosts().isEmpty()) {
                hosts = hosts.stream().filter(slice.hosts()::contains).toList();
            }
        }
    }
}
