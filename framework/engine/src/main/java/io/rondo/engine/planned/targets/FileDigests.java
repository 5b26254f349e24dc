package io.rondo.engine.planned.targets;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.FileContents;
import io.rondo.engine.planned.io.FileContents.Form;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.NamedColumns;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.plan.compress.BlockSource;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.Decompression;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Finds the {@link FileContents} of a job's input files, each once. It uses checksums that processors compute as fast as they read
 * memory, and reads no more than the beginning of a file whose storage keeps one. For one thread, which it lends others.
 */
final class FileDigests {
    private static final int HEAD_BYTES = 64 << 10;

    /** The pieces of a file are read side by side. Stored checksums depend on this size. */
    private static final int PIECE_BYTES = 16 << 20;

    private static final int BUFFER_BYTES = 128 << 10;

    /** They mostly wait for a server. */
    private static final int REMOTE_THREADS = 16;

    private final Map<String, String> settings;
    private final boolean onlyHeads;

    /** By the files' URIs and identities. */
    private final Map<String, Optional<FileContents>> known = new ConcurrentHashMap<>();

    /** @param onlyHeads whether no file is read beyond its beginning, so that its stamp stands in for a checksum */
    FileDigests(Map<String, String> settings, boolean onlyHeads) {
        this.settings = settings;
        this.onlyHeads = onlyHeads;
    }

    /** Whether its stamp is a checksum. */
    static boolean keepsChecksums(Storage storage) {
        return storage instanceof BucketStorage || storage.scheme().equals("rondo");
    }

    /** What a file's directories may add to its rows. */
    static List<String> directoriesOf(Input<?, ?> input, String uri) {
        return input.format() instanceof NamedColumns columns ? columns.directoriesOf(uri) : List.of();
    }

    /** In the order of the files; empty for one that the submitter cannot read, as its tasks may. */
    List<Optional<FileContents>> of(Input<?, ?> input, List<Found> files) {
        return sideBySide(files, found -> of(input, found));
    }

    /** The answer for each file, in their order. */
    static <T> List<T> sideBySide(List<Found> files, Function<Found, T> question) {
        long bytes = files.stream().mapToLong(found -> found.file().length()).sum();
        if (files.size() < 4 && bytes <= PIECE_BYTES) {
            return files.stream().map(question).toList();
        }
        boolean local = files.get(0).storage().scheme().equals("file");
        ForkJoinPool threads = new ForkJoinPool(local ? Runtime.getRuntime().availableProcessors() : REMOTE_THREADS);
        try {
            return threads.submit(() -> files.parallelStream().map(question).toList())
                    .join();
        } finally {
            threads.shutdown();
        }
    }

    Optional<FileContents> of(Input<?, ?> input, Found found) {
        String name = found.file().uri() + " " + found.file().identity();
        Optional<FileContents> contents = known.get(name);
        if (contents == null) {
            try {
                contents = Optional.of(read(input, found));
            } catch (IOException | UncheckedIOException | RondoException unreadable) {
                contents = Optional.empty();
            }
            known.put(name, contents);
        }
        return contents;
    }

    private FileContents read(Input<?, ?> input, Found found) throws IOException {
        FileSlice whole = found.file().whole(WholeFiles.namedCompression(input, settings));
        long length = found.file().length();
        try (InputFile file = found.storage().open(whole)) {
            byte[] head = new byte[(int) Math.min(HEAD_BYTES, length)];
            Storage.readFully(found.file(), file, 0, head);
            Optional<byte[]> unpacked = input.format().decompresses() ? unpacked(file, whole, head) : Optional.empty();
            boolean kept = length > HEAD_BYTES && (onlyHeads || keepsChecksums(found.storage()));
            String checksum = kept
                    ? Memo.keyOf(found.storage().stamp(found.file()))
                    : Long.toHexString(length > HEAD_BYTES ? checksum(found) : ofHead(head));
            Form form = unpacked.isPresent() ? Form.PACKED : kept ? Form.KEPT : Form.READ;
            String key = HexFormat.of().toHexDigits(ofHead(unpacked.orElse(head)));
            // Equal bytes in another partition are other rows.
            String partition = input.format() instanceof NamedColumns columns
                    ? String.join("/", columns.directoriesOf(file, whole))
                    : "";
            return new FileContents(partition.isEmpty() ? key : Memo.keyOf(key + partition), form, length, checksum);
        }
    }

    /** Empty unless the file is compressed. One that is damaged counts as it is stored. */
    private static Optional<byte[]> unpacked(InputFile file, FileSlice whole, byte[] stored) {
        try {
            Optional<Decompression> compression = Compressions.declared(whole);
            if (compression.isEmpty() && whole.compression().isEmpty()) {
                compression = Compressions.ofHead(whole.uri(), stored, stored.length);
            }
            if (compression.isEmpty()) {
                return Optional.empty();
            }
            try (BlockSource blocks = compression.get().blocks(file, whole)) {
                byte[] head = new byte[HEAD_BYTES];
                int length = 0;
                while (length < HEAD_BYTES && blocks.nextBlock() >= 0) {
                    for (int read = 0; read >= 0 && length < HEAD_BYTES; length += Math.max(0, read)) {
                        read = blocks.read(head, length, HEAD_BYTES - length);
                    }
                }
                return Optional.of(Arrays.copyOf(head, length));
            }
        } catch (IOException | RuntimeException | LinkageError damaged) {
            return Optional.empty();
        }
    }

    /** The two polynomials have no common factor, so together they are a checksum of 64 bits. */
    private static long ofHead(byte[] head) {
        CRC32 one = new CRC32();
        CRC32C other = new CRC32C();
        one.update(head);
        other.update(head);
        return one.getValue() << Integer.SIZE | other.getValue();
    }

    private static long checksum(Found found) {
        long pieces = (found.file().length() + PIECE_BYTES - 1) / PIECE_BYTES;
        LongStream numbers = LongStream.range(0, pieces);
        return (pieces > 1 ? numbers.parallel() : numbers)
                .map(piece -> (2 * piece + 1) * 0x9E3779B97F4A7C15L * ofPiece(found, piece * PIECE_BYTES))
                .sum();
    }

    private static long ofPiece(Found found, long start) {
        long end = Math.min(start + PIECE_BYTES, found.file().length());
        byte[] buffer = new byte[BUFFER_BYTES];
        CRC32C sum = new CRC32C();
        try (InputFile file = found.storage().open(found.file().whole(Optional.empty()))) {
            for (long at = start; at < end; ) {
                int read = file.read(at, buffer, 0, (int) Math.min(buffer.length, end - at));
                if (read < 0) {
                    throw new EOFException(found.file().uri() + " ends early");
                }
                sum.update(buffer, 0, read);
                at += read;
            }
            return sum.getValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
