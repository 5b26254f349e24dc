package io.rondo.dfs.node.chunks;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.placement.SlotTable;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The paths of chunks: {@code <slot / 64 in hex>/<writer id>_<index>_<nonce in hex>_<slot>}. The chunks of a slot are
 * in one directory, and mostly those of a file too, so that few directories have to be forced.
 */
final class ChunkPaths {
    private static final int SLOTS_PER_DIRECTORY = 64;
    static final int DIRECTORIES = SlotTable.SLOTS / SLOTS_PER_DIRECTORY;
    private static final Pattern NAME = Pattern.compile("([a-z][a-zA-Z0-9-]*)_(\\d{1,10})_([0-9a-f]{1,16})_(\\d{1,5})");

    private ChunkPaths() {}

    static String directoryOfSlot(int slot) {
        return directory(directoryNumber(slot));
    }

    static int directoryNumber(int slot) {
        return slot / SLOTS_PER_DIRECTORY;
    }

    /** The slots whose chunks are in a directory. */
    static IntStream slots(int directory) {
        return IntStream.range(directory * SLOTS_PER_DIRECTORY, (directory + 1) * SLOTS_PER_DIRECTORY);
    }

    static String directory(int number) {
        return HexFormat.of().toHexDigits((byte) number);
    }

    static String of(ChunkId id) {
        if (!id.isValid()) {
            throw RondoException.user("bad-chunk", "The chunk name " + id + " is invalid.");
        }
        return id.writerId() + "_" + id.index() + "_" + Long.toHexString(id.nonce()) + "_" + id.slot();
    }

    /** Returns empty if the file is no chunk. */
    static Optional<ChunkId> parse(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (!name.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ChunkId(
                            name.group(1),
                            Integer.parseInt(name.group(2)),
                            Long.parseUnsignedLong(name.group(3), 16),
                            Integer.parseInt(name.group(4))))
                    .filter(ChunkId::isValid);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
