package io.rondo.plan.compress;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Finds compressions by their name, by a file's name or by its first bytes. Loads classes only if they are needed. */
public final class Compressions {
    /** How many bytes of a file {@link #ofHead} needs, unless the file is shorter. */
    public static final int HEAD_BYTES = FirstBlock.MAX_COMPRESSED;

    private static final List<String> READABLE =
            List.of("none", "gzip", "bzip2", "zstd", "xz", "deflate", "lz4", "snappy", "compress", "zip");

    /** Known names by suffix. All but gzip are in rondo-compression. */
    private static final Map<String, String> BY_SUFFIX = Map.of(
            ".gz",
            "gzip",
            ".bz2",
            "bzip2",
            ".zst",
            "zstd",
            ".deflate",
            "deflate",
            ".xz",
            "xz",
            ".lz4",
            "lz4",
            ".zip",
            "zip",
            ".snappy",
            "snappy");

    private static final Pattern UNREADABLE = Pattern.compile(
            ".*\\.(lzo|lzo_deflate|lzma|lz|(txt|csv|tsv|json|xml|html|log)\\.br|tgz|tbz2?|txz|tzst|tar\\.(gz|bz2|zst|deflate|xz|lz4|snappy|lzo|br|z))");

    private static final Map<String, Decompression> LOADED = new ConcurrentHashMap<>();

    private Compressions() {}

    /** The allowed names for outputs, in order. */
    public static List<String> names() {
        return List.of("none", "gzip", "bzip2", "zstd");
    }

    /** The name of the compression that a path's suffix announces, in upper or lower case; {@code none} for any other suffix. */
    public static String announcedBy(String path) {
        return BY_SUFFIX.getOrDefault(
                path.substring(Math.max(0, path.lastIndexOf('.'))).toLowerCase(Locale.ROOT), "none");
    }

    /** Throws IllegalArgumentException, which lists the names, unless inputs can have this compression. */
    public static void requireReadable(String name) {
        requireAmong(READABLE, name);
    }

    private static void requireAmong(List<String> names, String name) {
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "There is no compression called " + name + ". Choose one of: " + String.join(", ", names) + ".");
        }
    }

    /** The compression of a slice's file: the one that was named, or else that of its suffix or of its first bytes. */
    public static Optional<Decompression> of(InputFile file, FileSlice slice) throws IOException {
        Optional<Decompression> declared = declared(slice);
        return declared.isPresent() || slice.compression().isPresent() ? declared : ofHead(slice.uri(), file);
    }

    /** The same without reading the file. If it is empty and the slice names none, the first bytes decide. */
    public static Optional<Decompression> declared(FileSlice slice) throws UnreadableInput {
        if (slice.fileLength() == 0) {
            return Optional.empty();
        }
        return slice.compression().isEmpty()
                ? ofName(slice.uri())
                : slice.compression().filter(name -> !name.equals("none")).map(Compressions::load);
    }

    /**
     * Finds the compression of a file by its suffix, in upper or lower case. Empty if the suffix says nothing.
     *
     * @throws UnreadableInput if the suffix is that of a compressed archive, or of a compression that is not supported
     */
    public static Optional<Decompression> ofName(String uri) throws UnreadableInput {
        int dot = uri.lastIndexOf('.');
        if (dot < uri.lastIndexOf('/')) {
            return Optional.empty();
        }
        String name = uri.substring(uri.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        if (UNREADABLE.matcher(name).matches()) {
            throw new UnreadableInput("The file " + uri + " is compressed in a way that cannot be read here, or an"
                    + " archive of several files. Unpack it first, or compress it with one of "
                    + String.join(", ", BY_SUFFIX.values().stream().sorted().toList()) + ".");
        }
        if (name.endsWith(".orc")) { // its first three bytes may also begin a text
            throw new UnreadableInput("The file " + uri + " is an ORC file by its name, which cannot be read as lines."
                    + " Read it with Orc.rows.");
        }
        return Optional.ofNullable(BY_SUFFIX.get(uri.substring(dot).toLowerCase(Locale.ROOT)))
                .map(Compressions::load);
    }

    /**
     * Finds the compression of a file by its first bytes; empty if it is not compressed. A format without a signature
     * is taken only if its first block decompresses.
     *
     * @throws UnreadableInput if the file is an archive or has another binary format
     */
    public static Optional<Decompression> ofHead(String uri, byte[] head, int length) throws UnreadableInput {
        Optional<String> signed = FileSignatures.compression(uri, head, length);
        if (signed.isPresent()) {
            return signed.map(Compressions::load);
        }
        for (FirstBlock block : FileSignatures.possibleBlocks(head, length)) {
            Decompression compression = load(block.compression());
            if (block.decompresses(compression, head, length)) {
                return Optional.of(compression);
            }
        }
        return Optional.empty();
    }

    /** Reads the first bytes of a file for {@link #ofHead(String, byte[], int)}. */
    public static Optional<Decompression> ofHead(String uri, InputFile file) throws IOException {
        byte[] head = head(file, FileSignatures.BYTES);
        if (!FileSignatures.possibleBlocks(head, head.length).isEmpty()) {
            head = head(file, HEAD_BYTES);
        }
        return ofHead(uri, head, head.length);
    }

    static byte[] head(InputFile file, int most) throws IOException {
        byte[] head = new byte[most];
        int length = 0;
        for (int read = 0; read >= 0 && length < head.length; length += Math.max(0, read)) {
            read = file.read(length, head, length, head.length - length);
        }
        return Arrays.copyOf(head, length);
    }

    /**
     * Finds a compression by name; empty for {@code none}.
     *
     * @throws IllegalArgumentException for an unknown name; the message lists the known ones
     */
    public static Optional<Compression> named(String name) {
        requireAmong(names(), name);
        return name.equals("none") ? Optional.empty() : Optional.of((Compression) load(name));
    }

    /** Whether a failure comes from the lack of zstd's native library, which rondo-client leaves out for its size. */
    public static boolean lacksLibrary(Throwable failure) {
        return failure instanceof NoClassDefFoundError
                && String.valueOf(failure.getMessage()).startsWith("com/github/luben/zstd/");
    }

    private static Decompression load(String name) {
        if (name.equals("gzip")) {
            return new Gzip();
        }
        return Optional.ofNullable(LOADED.computeIfAbsent(name, Compressions::findService))
                .orElseThrow(() -> new IllegalStateException(
                        "Nothing here reads or writes " + name + ". Put rondo-compression on the class path."));
    }

    /** Searches every jar of the class path. Returns null if none has the compression. */
    private static Decompression findService(String name) {
        for (Decompression one : ServiceLoader.load(Decompression.class, Compressions.class.getClassLoader())) {
            if (one.name().equals(name)) {
                return one;
            }
        }
        return null;
    }
}
