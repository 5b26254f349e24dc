package io.rondo.plan.compress;

import io.rondo.api.io.InputFile;
import java.io.IOException;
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
    public static final int HEAD_BYTES = FileSignatures.BYTES;

    /** Known names by suffix. All but gzip are in rondo-compression. */
    private static final Map<String, String> BY_SUFFIX = Map.of(
            ".gz", "gzip",
            ".bz2", "bzip2",
            ".zst", "zstd",
            ".deflate", "deflate",
            ".xz", "xz",
            ".lz4", "lz4",
            ".snappy", "snappy");

    private static final Pattern UNREADABLE = Pattern.compile(
            ".*\\.(lzo|lzo_deflate|lzma|lz|(txt|csv|tsv|json|xml|html|log)\\.br|tgz|tbz2?|txz|tzst|tar\\.(gz|bz2|zst|deflate|xz|lz4|snappy|lzo|br|z))");

    private static final Map<String, Decompression> LOADED = new ConcurrentHashMap<>();

    private Compressions() {}

    /** The allowed names for outputs, in order. */
    public static List<String> names() {
        return List.of("none", "gzip", "bzip2", "zstd");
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
                    + " Convert it first.");
        }
        return Optional.ofNullable(BY_SUFFIX.get(uri.substring(dot).toLowerCase(Locale.ROOT)))
                .map(Compressions::load);
    }

    /**
     * Finds the compression of a file by its first bytes; empty if it is not compressed.
     *
     * @throws UnreadableInput if the file is an archive or has another binary format
     */
    public static Optional<Decompression> ofHead(String uri, byte[] head, int length) throws UnreadableInput {
        return FileSignatures.compression(uri, head, length).map(Compressions::load);
    }

    /** Reads the first bytes of a file for {@link #ofHead(String, byte[], int)}. */
    public static Optional<Decompression> ofHead(String uri, InputFile file) throws IOException {
        byte[] head = new byte[HEAD_BYTES];
        int length = 0;
        for (int read = 0; read >= 0 && length < head.length; length += Math.max(0, read)) {
            read = file.read(length, head, length, head.length - length);
        }
        return ofHead(uri, head, length);
    }

    /**
     * Finds a compression by name; empty for {@code none}.
     *
     * @throws IllegalArgumentException for an unknown name; the message lists the known ones
     */
    public static Optional<Compression> named(String name) {
        if (!names().contains(name)) {
            throw new IllegalArgumentException(
                    "There is no compression called " + name + ". Choose one of: " + String.join(", ", names()) + ".");
        }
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
