package io.rondo.engine.executed.local;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.disk.LocalStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The local files, of which a small text file has several blocks, as a large one has on a cluster. Its blocks begin at lines,
 * and the first has two, so that none is without records even if the file has a header.
 */
final class SmallBlocks extends LocalStorage {
    private static final int MAX_BYTES = 1 << 20;

    private final int pieces;

    /** @param pieces the number of blocks that such a file has at most */
    SmallBlocks(int pieces) {
        this.pieces = pieces;
    }

    @Override
    public List<FileSlice> blocks(Entry file) throws IOException {
        List<FileSlice> whole = super.blocks(file);
        if (whole.isEmpty() || file.length() > MAX_BYTES) {
            return whole;
        }
        String text = new String(readStart(file, MAX_BYTES), StandardCharsets.ISO_8859_1);
        if (text.indexOf(0) >= 0) {
            return whole;
        }
        List<FileSlice> blocks = new ArrayList<>();
        for (int start = 0; start < text.length(); ) {
            int least = start == 0 ? text.indexOf('\n') + 1 : start;
            int lineEnd = text.indexOf('\n', Math.max(least, start + text.length() / pieces));
            int end = lineEnd < 0 ? text.length() : lineEnd + 1;
            blocks.add(new FileSlice(file.uri(), file.identity(), start, end - start, file.length(), List.of()));
            start = end;
        }
        return blocks;
    }
}
