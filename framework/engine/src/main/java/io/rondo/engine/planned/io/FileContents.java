package io.rondo.engine.planned.io;

/**
 * What tells the contents of a file from others. Targets store it, so its meaning must not change.
 *
 * <p>Files are first told apart by their beginnings, which a compression does not hide. The rest of two files can be compared only
 * if both are stored in the same way. So Rondo may know that two files differ, or that they are the same, or neither.
 *
 * @param key as in a {@link Memo}; covers the first 64 KiB, after any decompression, and the file's partition
 * @param length as it is stored
 * @param checksum of all stored bytes
 */
public record FileContents(String key, Form form, long length, String checksum) {
    /** How the file is stored, and what its checksum is. The names are stored. */
    public enum Form {
        /** Not compressed, and read whole. */
        READ,
        /** Not compressed. The checksum is its storage's stamp, which also depends on how or when the file was written. */
        KEPT,
        PACKED
    }

    /** Whether nothing shows that they differ. */
    public boolean mayEqual(FileContents other) {
        if (!key.equals(other.key)) {
            return false;
        } else if (form == Form.PACKED || other.form == Form.PACKED) {
            return true;
        }
        return length == other.length
                && (form != Form.READ || other.form != Form.READ || checksum.equals(other.checksum));
    }

    static boolean mayEqual(Memo one, Memo other) {
        return Delivery.of(one).contents.mayEqual(Delivery.of(other).contents);
    }

    /**
     * A file as a load has read it.
     *
     * @param work stands for the load's code, arguments and all of its inputs
     */
    public record Delivery(FileContents contents, long modifiedMillis, String work) {
        public static Delivery of(Memo memo) {
            String[] words = memo.detail().split(",", -1);
            return new Delivery(
                    new FileContents(memo.key(), Form.valueOf(words[0]), Long.parseLong(words[1]), words[2]),
                    Long.parseLong(words[3]),
                    words[4]);
        }

        public Memo memo(String reader) {
            return new Memo(
                    contents.key,
                    reader,
                    contents.form + "," + contents.length + "," + contents.checksum + "," + modifiedMillis + ","
                            + work);
        }
    }
}
