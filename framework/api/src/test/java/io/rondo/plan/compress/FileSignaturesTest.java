package io.rondo.plan.compress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FileSignaturesTest {
    @Test
    void aKeyOfTwoSmallBinaryNumbersIsNoLz4Block() throws Exception {
        assertEquals(Optional.empty(), of("00000100" + "00000002", "\u0010a\tvalue\n"));
        assertEquals(Optional.empty(), of("00000100" + "00000010", "and a name\tvalue\n"));
        assertEquals(Optional.empty(), of("00010000" + "00001000", "and a name\tvalue\n".repeat(30)));
    }

    @Test
    void anLz4BlockOfHadoopIsKnownByItsSequences() throws Exception {
        assertEquals(Optional.of("lz4"), of("00000003" + "00000004" + "30", "ab\n"));
        assertEquals(Optional.of("lz4"), of("0000001a" + "0000000b" + "1f61010001" + "50", "aaaa\n"));
    }

    @Test
    void anLz4BlockMayHaveSeveralParts() throws Exception {
        assertEquals(
                Optional.of("lz4"), of("00010000" + "0000000f" + "1f610100ffffffff00" + "50", "aaaaa and more parts"));
    }

    private static Optional<String> of(String hex, String text) {
        byte[] file = HexFormat.of().parseHex(hex + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)));
        return FileSignatures.possibleBlocks(file, file.length).stream()
                .map(FirstBlock::compression)
                .findFirst();
    }
}
