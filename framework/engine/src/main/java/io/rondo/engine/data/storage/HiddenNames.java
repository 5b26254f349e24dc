package io.rondo.engine.data.storage;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of the hidden directories beside an output on a file system, on which its writer and its readers agree. */
public final class HiddenNames {
    /** Ends the name of the reservation. */
    public static final String RESERVED = "reserved";

    /** Ends the name of the list of the run ids and files that the output remembers. */
    public static final String IDS = "ids";

    /** Comes before a submission's id in the name of the output that it has replaced. */
    public static final String OLD = "old-";

    /** Comes before a submission's id in the name of the directory that it needs to add to the output. */
    public static final String ADDING = "adding-";

    /** Comes before a submission's id in the name of the directory that takes the output which it replaces. */
    public static final String REPLACING = "replacing-";

    /** Where the output lies in either of these two directories. */
    public static final String SET_ASIDE = "/out";

    /** Begins the name of a local directory for the outputs that only later jobs of the same client read. */
    public static final String OF_CLIENT = "rondo-client-";

    private static final Pattern OF_ADDITION = Pattern.compile("(?s)\\.(.+)\\.rondo-" + ADDING + "[^.]+");

    private static final Pattern LITTER =
            Pattern.compile("\\.DS_Store|\\._.+|\\.directory|Thumbs\\.db|[Dd]esktop\\.ini|\\.nfs[0-9a-f]+");

    /** An escaped byte in a URI. */
    private static final Pattern ESCAPED = Pattern.compile("%[0-9A-Fa-f]{2}");

    /** Longest name of an output, in bytes, that leaves room for the additions. */
    private static final int MAX_NAME = 200;

    private HiddenNames() {}

    /** How the URIs of the hidden directories beside an output begin. */
    public static String beside(String output) {
        int name = output.lastIndexOf('/') + 1;
        return output.substring(0, name) + "." + shortened(output.substring(name)) + ".rondo-";
    }

    /** The name of the output, or the digest of a long one, if this is the name of a directory for adding to it. */
    public static Optional<String> addedTo(String name) {
        return Optional.of(OF_ADDITION.matcher(name)).filter(Matcher::matches).map(found -> found.group(1));
    }

    /**
     * Replaces a long name by a digest: file systems allow names of 255 bytes, and hidden directories have the output's
     * name with additions.
     *
     * @param name the last part of a URI
     */
    private static String shortened(String name) {
        byte[] bytes = ESCAPED.matcher(name).replaceAll("x").getBytes(StandardCharsets.UTF_8);
        return bytes.length <= MAX_NAME
                ? name
                : "long-" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether a URI lies in a directory for the outputs that only later jobs of the same client read. */
    public static boolean isTemporary(String uri) {
        return uri.contains("/" + OF_CLIENT) || uri.contains("/.rondo/temporary/");
    }

    /** Whether an entry is one of the files that desktops and NFS leave in any directory. */
    public static boolean isLitter(Storage storage, Storage.Entry entry) {
        return !entry.directory() && LITTER.matcher(storage.name(entry)).matches();
    }
}
