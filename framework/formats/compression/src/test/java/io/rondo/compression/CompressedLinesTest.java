package io.rondo.compression;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.RecordWriter;
import io.rondo.plan.compress.Compression;
import io.rondo.plan.compress.Compressions;
import io.rondo.plan.compress.CorruptFile;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.TextLines;
import io.rondo.plan.format.TextTable;
import io.rondo.testing.jqwik.UsualTries;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each line of a compressed file is read once, for all ways to make blocks and slices, and damage is always detected.
 */
class CompressedLinesTest {
    @Property(tries = 300)
    @UsualTries(100)
    void eachLineIsReadOnceForAnyBlocksAndSlices(@ForAll CompressedPieces packed, @ForAll long seed) throws Exception {
        Random random = new Random(seed);
        byte[][] pieces = pieces(random);
        byte[] file = packed.pack(pieces);
        List<String> read = new ArrayList<>();
        long before = -1;
        for (int start = 0; start < file.length; ) {
            int length = packed.splittable ? Math.min(1 + random.nextInt(200), file.length - start) : file.length;
            for (Line line : read(packed, file, start, length)) {
                assertTrue(line.key() > before, "keys rise");
                before = line.key();
                read.add(line.text());
            }
            start += length;
        }
        assertEquals(lines(pieces), read);
    }

    /** Random pieces: some are empty, have no line feed or only line feeds, so that lines span pieces. */
    private static byte[][] pieces(Random random) {
        byte[][] pieces = new byte[1 + random.nextInt(12)][];
        String letters = List.of("a\n", "\n", "abcdefg", "abcdefghijklmno\n", "a\r", "a\r\n")
                .get(random.nextInt(6));
        for (int i = 0; i < pieces.length; i++) {
            pieces[i] = new byte[random.nextInt(3) == 0 ? 0 : random.nextInt(120)];
            for (int at = 0; at < pieces[i].length; at++) {
                pieces[i][at] = (byte) letters.charAt(random.nextInt(letters.length()));
            }
        }
        return pieces;
    }

    private static List<String> lines(byte[]... pieces) {
        StringBuilder text = new StringBuilder();
        for (byte[] piece : pieces) {
            text.append(new String(piece, StandardCharsets.US_ASCII));
        }
        return text.toString().lines().toList();
    }

    private record Line(long key, String text) {}

    private static List<Line> read(CompressedPieces packed, byte[] file, int start, int length) throws Exception {
        FileSlice slice = new FileSlice("memory:/in" + packed.suffix, "", start, length, file.length, List.of());
        List<Line> lines = new ArrayList<>();
        try (RecordReader<Long, String> reader = new TextLines().open(new MemoryFile(file, 100_000), slice)) {
            while (reader.next()) {
                lines.add(new Line(reader.key(), reader.value()));
            }
        }
        return lines;
    }

    @ParameterizedTest
    @EnumSource
    void aFileIsKnownByItsFirstBytesAndByAnyCaseOfItsSuffix(CompressedPieces packed) throws Exception {
        byte[] text = text(2_000);
        byte[] file = packed.pack(text);
        assertEquals(lines(text), readWhole("in" + packed.suffix.toUpperCase(Locale.ROOT), file));
        assertEquals(lines(text), readWhole("part-00000", file));
        assertEquals(lines(text), readWhole("archived.2026", file));
        assertEquals(lines(text), readWhole("notes.tar.txt", file));
    }

    private static List<String> readWhole(String name, byte[] file) throws Exception {
        return readWhole(name, file, Optional.empty());
    }

    @Test
    void aNamedCompressionOverridesSuffixAndSignature() throws Exception {
        byte[] text = "BZh91AY&SY\nmore\n".getBytes(StandardCharsets.US_ASCII);
        String refusal =
                assertThrows(CorruptFile.class, () -> readWhole("data", text)).getMessage();
        assertTrue(refusal.contains("rondo.input-compression=none"), refusal);
        for (String name : List.of("data", "data.xz", "data.lzo")) {
            assertEquals(lines(text), readWhole(name, text, Optional.of("none")));
            assertEquals(lines(text), readWhole(name, CompressedPieces.GZIP.pack(text), Optional.of("gzip")));
        }
    }

    /** Hadoop's two lengths, and then Snappy's length or the first sequences of LZ4; or the header of zlib. */
    @ParameterizedTest
    @ValueSource(strings = {"000001900000012c9003", "000002000000012cf0f6", "789c00e80317fc"})
    void aFileThatOnlyBeginsLikeAFormatWithoutSignatureIsText(String first) throws Exception {
        byte[] start = HexFormat.of().parseHex(first);
        byte[] file = Arrays.copyOf(start, start.length + 400);
        Arrays.fill(file, start.length, file.length, (byte) 'z');
        assertEquals(readWhole("data", file, Optional.of("none")), readWhole("data", file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0000000300000005030861620a", "00000003000000043061620a"})
    void blocksOfHadoopAreKnownSinceTheyDecompress(String file) throws Exception {
        assertEquals(List.of("ab"), readWhole("part-00000", HexFormat.of().parseHex(file)));
    }

    private static List<String> readWhole(String name, byte[] file, Optional<String> compression) throws Exception {
        FileSlice slice = new FileSlice("memory:/" + name, "", 0, file.length, file.length, List.of(), compression);
        List<String> lines = new ArrayList<>();
        try (RecordReader<Long, String> reader = new TextLines().open(new MemoryFile(file, 100), slice)) {
            while (reader.next()) {
                lines.add(reader.value());
            }
        }
        return lines;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "logs.tgz",
                "logs.tar.gz",
                "Logs.TAR.BZ2",
                "a.lzo",
                "a.lzo_deflate",
                "index.html.br",
                "a.tbz2",
                "a.lzma",
                "users.ORC",
            })
    void archivesAndUnknownCompressionsAreRefusedByName(String name) {
        UnreadableInput refused = assertThrows(UnreadableInput.class, () -> readWhole(name, text(10)));
        assertTrue(refused.getMessage().contains("memory:/" + name), refused.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"events.ndjson.br", "part-00000.BR"})
    void brotliIsRefusedByNameAndContent(String name) {
        byte[] packed = HexFormat.of().parseHex("1b7f0000c45d2a9b5c3e8ff0a1");
        UnreadableInput refused = assertThrows(UnreadableInput.class, () -> readWhole(name, packed));
        assertTrue(refused.getMessage().contains("Brotli"), refused.getMessage());
    }

    @ParameterizedTest
    @CsvSource({
        "504b030414000800, a ZIP archive",
        "4f52431100000a06, an ORC file",
        "ffffffffa800000010000000, an Arrow stream",
        "53514c69746520666f726d6174203300, an SQLite database",
        "d0cf11e0a1b11ae1, a file of Excel or Word",
        "4152524f57310000, an Arrow file",
        "377abcaf271c0004, a 7z archive",
        "526172211a070100, a RAR archive",
        "53455106196f7267, a Hadoop SequenceFile",
        "4f626a0104166176, an Avro file",
        "5041523115001500, a Parquet file",
        "894c5a4f000d0a1a, an lzop file",
    })
    void otherBinaryFilesAreRefusedByTheirFirstBytes(String first, String description) {
        UnreadableInput refused = assertThrows(
                UnreadableInput.class, () -> readWhole("data", HexFormat.of().parseHex(first)));
        assertTrue(refused.getMessage().contains("memory:/data is " + description), refused.getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a",
                "PK",
                "BZh",
                "BZh91AY&S",
                "SEQ of events",
                "PAR1S",
                "Obj",
                "ORC army",
                "Rar!",
                "gz\n",
                "key 1AY&SY",
                "BZhs1AY&SY",
                "]\0\0 and so on"
            })
    void textThatAlmostBeginsLikeABinaryFileIsText(String text) throws Exception {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        assertEquals(lines(bytes), readWhole("data", bytes));
        assertEquals(lines(bytes), readWhole("to.do/gz", bytes));
    }

    @Test
    void wordsAtThePlaceOfATarArchivesMarkAreText() throws Exception {
        byte[] bytes = ("x".repeat(256) + "mustard and custard").getBytes(StandardCharsets.US_ASCII);
        assertEquals(lines(bytes), readWhole("recipes", bytes));
        assertEquals(lines(bytes), readWhole("www.globo.com.br", bytes));
    }

    private static byte[] text(int lines) {
        Random random = new Random(7);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines; i++) {
            text.append(i).append(' ').append(random.nextLong()).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Blocks of 100,000 bytes, which start at any bit. */
    @Test
    void manyBlocksOfOneBzip2StreamAreReadInSlices() throws Exception {
        byte[] text = text(30_000);
        byte[] file = CompressedPieces.BZIP2.pack(text);
        List<String> read = new ArrayList<>();
        for (int start = 0; start < file.length; start += 33_333) {
            int length = Math.min(33_333, file.length - start);
            List<Line> lines = read(CompressedPieces.BZIP2, file, start, length);
            lines.forEach(line -> read.add(line.text()));
        }
        assertEquals(lines(text), read);
    }

    /** Without Snappy: its files may end after each of their chunks, which a reader cannot tell from a cut. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SNAPPY")
    void aFileOfTwoPiecesIsRefusedWhereverItIsCut(CompressedPieces packed) throws Exception {
        byte[] text = text(40);
        byte[] file = packed.pack(Arrays.copyOf(text, 300), Arrays.copyOfRange(text, 300, text.length));
        int boundary = packed.pack(Arrays.copyOf(text, 300)).length; // the first piece is a valid file
        for (int length = 1; length < file.length; length++) {
            byte[] cut = Arrays.copyOf(file, length);
            if (length != boundary) {
                CorruptFile refused = assertThrows(
                        CorruptFile.class, () -> read(packed, cut, 0, cut.length), "cut to " + length + " bytes");
                assertTrue(refused.getMessage().contains("memory:/in" + packed.suffix), refused.getMessage());
            }
        }
    }

    /**
     * Without the two formats whose own checks miss some damage: zlib's checksum is Adler-32, and a bit in the type of
     * a Snappy chunk tells the reader to skip it.
     */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"DEFLATE", "SNAPPY"})
    @Tag("full")
    void aFlippedBitNeverGivesOtherLines(CompressedPieces packed) throws Exception {
        byte[] text = text(40);
        byte[] file = packed.pack(Arrays.copyOf(text, 300), Arrays.copyOfRange(text, 300, text.length));
        for (int bit = 0; bit < 8 * file.length; bit++) {
            byte[] damaged = file.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            List<String> read = new ArrayList<>();
            try {
                read(packed, damaged, 0, file.length).forEach(line -> read.add(line.text()));
            } catch (CorruptFile refused) {
                continue;
            }
            assertEquals(lines(text), read, "bit " + bit); // the bit was in a field without effect, such as a time
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "bzip2", "zstd"})
    @Tag("full")
    void outputsAreReadableAndReproducible(String name) throws Exception {
        for (int records : new int[] {0, 1, 1_000_000}) {
            byte[] first = written(name, records);
            assertArrayEquals(first, written(name, records));
            Compression compression = Compressions.named(name).orElseThrow();
            boolean zstd = name.equals("zstd");
            CompressedPieces packed =
                    zstd ? CompressedPieces.ZSTD : name.equals("gzip") ? CompressedPieces.GZIP : CompressedPieces.BZIP2;
            int cut = records > 1 && compression.splittable(new MemoryFile(first, 1 << 20))
                    ? first.length / 3
                    : first.length;
            assertEquals(zstd && records > 1, zstd && cut < first.length);
            List<Line> lines = new ArrayList<>(read(packed, first, 0, cut));
            if (cut < first.length) {
                lines.addAll(read(packed, first, cut, first.length - cut));
            }
            assertEquals(records, lines.size());
            assertTrue(records == 0 || lines.get(records - 1).text().equals("word\t" + (records - 1)));
        }
    }

    private static byte[] written(String name, int records) throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        OutputFile memory = new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                file.write(source, offset, length);
            }

            @Override
            public void close() {
                // memory needs no closing
            }
        };
        Compression compression = Compressions.named(name).orElseThrow();
        try (RecordWriter<String, Integer> writer =
                new TextTable<String, Integer>().open(compression.compress(memory))) {
            for (int i = 0; i < records; i++) {
                writer.write("word", i);
            }
        }
        return file.toByteArray();
    }

    @Test
    void anUnknownNameIsRefusedWithAListOfKnownOnes() {
        IllegalArgumentException refused =
                assertThrows(IllegalArgumentException.class, () -> Compressions.named("snappy"));
        assertTrue(refused.getMessage().contains("none, gzip, bzip2, zstd"), refused.getMessage());
    }

    @ParameterizedTest
    @EnumSource
    void aFileWithoutBytesHasNoLines(CompressedPieces packed) throws Exception {
        assertEquals(List.of(), readWhole("e" + packed.suffix, new byte[0]));
    }

    @ParameterizedTest
    @EnumSource
    void whatIsCompressedMustBeLinesToo(CompressedPieces packed) throws Exception {
        byte[] tar = ("\0".repeat(257) + "ustar\0" + "\0".repeat(249)).getBytes(StandardCharsets.US_ASCII);
        assertRefused("backup" + packed.suffix, packed.pack(tar), "a tar archive");
        assertRefused("in.gz", CompressedPieces.GZIP.pack(packed.pack(text(3))), "compressed twice");
    }

    private static void assertRefused(String name, byte[] file, String why) {
        String message =
                assertThrows(UnreadableInput.class, () -> readWhole(name, file)).getMessage();
        assertTrue(message.contains(why), message);
    }

    /** The files are those of pzstd and of lz4 -l. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "502a4d18040000001300000028b52ffd04583100006120620a610a15c581d8",
                "02214c1807000000606120620a610a"
            })
    void rarerBeginningsAreKnown(String hex) throws Exception {
        byte[] twice = HexFormat.of().parseHex(hex + hex);
        assertEquals(List.of("a b", "a", "a b", "a"), readWhole("data", twice));
        assertRefused("data", Arrays.copyOf(twice, twice.length - 1), "cut short");
    }

    @Test
    void lz4MayBeginWithSkippableFrames() throws Exception {
        String skippable = "502a4d1803000000616263" + "5f2a4d1800000000";
        byte[] file = HexFormat.of().parseHex(skippable + "04224d18604082060000806120620a610a00000000");
        assertEquals(List.of("a b", "a"), readWhole("data.lz4", file));
        assertEquals(List.of("a b", "a"), readWhole("data", file));
        assertEquals(List.of(), readWhole("data.lz4", HexFormat.of().parseHex(skippable)));
        assertRefused("data.lz4", Arrays.copyOf(file, 6), "cut short");
        assertRefused("data.lz4", Arrays.copyOf(file, 10), "cut short");
    }

    @Test
    void aWindowTooLargeIsNotCalledDamage() {
        assertRefused("long.zst", HexFormat.of().parseHex("28b52ffd04a83100006120620a610a15c581d8"), "--long=27");
    }

    @Test
    void textThatBeginsLikeZlibIsText() throws Exception {
        assertEquals(
                100,
                readWhole("data", "x^2 + y^2\n".repeat(100).getBytes(StandardCharsets.US_ASCII))
                        .size());
        assertEquals(
                1,
                readWhole("data", "x^2 est un carré\n".getBytes(StandardCharsets.ISO_8859_1))
                        .size());
    }
}
