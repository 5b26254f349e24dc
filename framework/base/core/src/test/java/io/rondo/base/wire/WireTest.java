package io.rondo.base.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Decoded messages equal the encoded ones, and bytes cannot create objects of other types. */
class WireTest {
    /** A record with one component of each kind. */
    record Everything(
            int small,
            long large,
            boolean flag,
            double real,
            String text,
            Shape shape,
            Color color,
            List<Point> points,
            List<String> names,
            Map<String, Long> counts,
            Optional<Point> maybe) {}

    record Point(int x, int y) {}

    enum Color {
        RED,
        GREEN
    }

    sealed interface Shape {
        record Circle(Point center, long radius) implements Shape {}

        record Group(List<Shape> shapes) implements Shape {}
    }

    /** An earlier version of {@link Everything}. */
    record Shorter(int small, long large) {}

    record NotEncodable(Runnable hook) {}

    private static Everything random(Random random) {
        List<Point> points = new ArrayList<>();
        List<String> names = new ArrayList<>();
        Map<String, Long> counts = new TreeMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            points.add(new Point(random.nextInt(), -random.nextInt(9)));
            names.add(text(random));
            counts.put(text(random) + i, random.nextLong());
        }
        return new Everything(
                random.nextInt(),
                random.nextLong(),
                random.nextBoolean(),
                random.nextGaussian(),
                random.nextInt(5) == 0 ? null : text(random),
                random.nextInt(5) == 0 ? null : shape(random, 3),
                Color.values()[random.nextInt(2)],
                points,
                names,
                counts,
                random.nextBoolean() ? Optional.empty() : Optional.of(new Point(0, 1)));
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(10); i > 0; i--) {
            text.appendCodePoint(random.nextInt(3) == 0 ? 0x1F600 : 'a' + random.nextInt(500));
        }
        return text.toString();
    }

    private static Shape shape(Random random, int depth) {
        if (depth == 0 || random.nextBoolean()) {
            return new Shape.Circle(new Point(1, random.nextInt()), random.nextLong());
        }
        return new Shape.Group(List.of(shape(random, depth - 1), shape(random, depth - 1)));
    }

    @Property(tries = 300)
    void aDecodedMessageEqualsTheOriginal(@ForAll long seed) {
        Everything message = random(new Random(seed));
        Wire<Everything> wire = Wire.of(Everything.class);
        assertEquals(message, wire.decode(wire.encode(message)));
        assertArrayEquals(wire.encode(message), wire.encode(random(new Random(seed))), "equal messages, equal bytes");
    }

    /** Damaged bytes may happen to be another message of the type, but must not have any other effect. */
    @Property(tries = 300)
    void damagedBytesGiveAMessageOrAWireException(@ForAll long seed) {
        Random random = new Random(seed);
        Wire<Everything> wire = Wire.of(Everything.class);
        byte[] bytes = wire.encode(random(random));
        for (int i = 0; i < 20; i++) {
            byte[] damaged = random.nextBoolean()
                    ? java.util.Arrays.copyOf(bytes, random.nextInt(bytes.length + 1))
                    : bytes.clone();
            for (int flips = random.nextInt(3); flips > 0 && damaged.length > 0; flips--) {
                damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            }
            try {
                wire.decode(damaged);
            } catch (WireException refused) {
                assertEquals(WireException.class, refused.getClass());
            }
        }
    }

    @Test
    void aFieldThatALaterVersionAddedIsSkipped() {
        byte[] bytes = Wire.of(Everything.class).encode(random(new Random(1)));
        assertEquals(
                random(new Random(1)).large(),
                Wire.of(Shorter.class).decode(bytes).large());
    }

    private record Painted(Color color, int first) {}

    private record Numbered(@Unsigned int color, int first) {}

    @Test
    void aNumberMayReplaceAnEnum() {
        byte[] bytes = Wire.of(Painted.class).encode(new Painted(Color.GREEN, -1));
        assertEquals(new Numbered(1, -1), Wire.of(Numbered.class).decode(bytes));
        assertArrayEquals(bytes, Wire.of(Numbered.class).encode(new Numbered(1, -1)));
    }

    private sealed interface Tool permits Saw, Drill {}

    private record Saw(Metal metal) implements Tool {}

    @Since(3)
    private record Drill() implements Tool {}

    private enum Metal {
        STEEL,
        @Since(2)
        TITANIUM
    }

    private record Box(List<Tool> tools, Optional<Tool> best, Map<String, Tool> named, Tool own) {}

    private record WithLaterComponent(int old, @Since(2) int later) {}

    @Test
    void aComponentCannotHaveALevelOfItsOwn() {
        WireException refused = assertThrows(WireException.class, () -> Wire.of(WithLaterComponent.class));
        assertTrue(refused.getMessage().contains("WithLaterComponent.later"), refused.getMessage());
    }

    @Test
    void theLevelOfAMessageIsTheHighestOfItsParts() {
        Wire<Box> wire = Wire.of(Box.class);
        Tool steel = new Saw(Metal.STEEL);
        Tool titanium = new Saw(Metal.TITANIUM);
        assertEquals(1, Wire.of(Everything.class).level(random(new Random(1))));
        assertEquals(1, wire.level(new Box(List.of(steel), Optional.empty(), Map.of(), null)));
        assertEquals(2, wire.level(new Box(List.of(steel, titanium), Optional.of(steel), Map.of(), steel)));
        assertEquals(3, wire.level(new Box(List.of(titanium), Optional.of(new Drill()), Map.of(), null)));
        assertEquals(3, wire.level(new Box(List.of(), Optional.empty(), Map.of("d", new Drill()), steel)));
        assertEquals(3, wire.level(new Box(List.of(), Optional.empty(), Map.of(), new Drill())));
    }

    private sealed interface EarlierTool permits EarlierSaw {}

    private record EarlierSaw(EarlierMetal metal) implements EarlierTool {}

    private enum EarlierMetal {
        STEEL
    }

    @Test
    void messagesOfALaterVersionAreDistinguishedFromDamage() {
        for (Tool tool : List.of(new Saw(Metal.TITANIUM), new Drill())) {
            byte[] bytes = Wire.of(Tool.class).encode(tool);
            assertEquals("wrong-version", refusal(bytes));
        }
        assertEquals("bad-message", refusal(new byte[] {1}));
    }

    private static String refusal(byte[] bytes) {
        Wire<EarlierTool> earlier = Wire.of(EarlierTool.class);
        return assertThrows(WireException.class, () -> earlier.decode(bytes))
                .refusal()
                .code();
    }

    @Test
    void aTypeThatCannotBeEncodedIsRefusedWithItsName() {
        WireException refused = assertThrows(WireException.class, () -> Wire.of(NotEncodable.class));
        assertEquals(true, refused.getMessage().contains("hook"), refused.getMessage());
    }

    record Lists(List<Point> points, List<String> names) {}

    @Test
    void aLongListIsDecodedInPieces() {
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            points.add(new Point(i, -i));
        }
        List<Lists> pieces = new ArrayList<>();
        Wire<Lists> wire = Wire.of(Lists.class);
        wire.decodeInPieces(wire.encode(new Lists(points, List.of("a", "b"))), 100, pieces::add);
        assertTrue(pieces.size() > 40, () -> pieces.size() + " pieces");
        assertEquals(
                points,
                pieces.stream().flatMap(piece -> piece.points().stream()).toList());
        assertEquals(List.of("a", "b"), pieces.get(pieces.size() - 1).names());
        wire.decodeInPieces(new byte[0], 100, piece -> pieces.clear());
        assertTrue(!pieces.isEmpty(), "no piece of an empty message");
        assertThrows(WireException.class, () -> wire.decodeInPieces(new byte[] {10, 100}, 100, pieces::add));
    }

    @Test
    void aDeeplyNestedMessageIsNotDecoded() throws IOException {
        byte[] bytes = new byte[0];
        for (int i = 0; i < 5_000; i++) {
            bytes = field(2, field(1, bytes)); // a group, its shapes
        }
        byte[] deep = bytes;
        assertThrows(WireException.class, () -> Wire.of(Shape.class).decode(deep));
    }

    @Test
    void aDeeplyNestedMessageIsNotEncoded() {
        Shape deep = new Shape.Circle(new Point(1, 1), 1);
        for (int i = 0; i < 100; i++) {
            deep = new Shape.Group(List.of(deep));
        }
        Shape nested = deep;
        assertThrows(WireException.class, () -> Wire.of(Shape.class).encode(nested));
    }

    /** Programs may cut text inside a character, and lines may not be UTF-8. Messages about such text must arrive. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a",
                "ä€😀",
                "\uD83D",
                "\uDE00",
                "😀\uD83D",
                "\uDE00\uD83D",
                "a\uDCFCb\uDCFC",
                "\uD83D\uD83D\uDE00",
                "\uD7FF\uE000"
            })
    void everyStringIsDecodedUnchanged(String text) {
        assertEquals(
                text,
                Wire.of(Named.class)
                        .decode(Wire.of(Named.class).encode(new Named(text)))
                        .name());
    }

    private record Named(String name) {}

    private static byte[] field(int number, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeByteArray(number, content);
        out.flush();
        return bytes.toByteArray();
    }

    @Test
    void aLargeElementIsRefusedUnlessTheReaderHasStopped() {
        Wire<Lists> wire = Wire.of(Lists.class);
        byte[] bytes = wire.encode(new Lists(List.of(), List.of("a", "b".repeat(101))));
        wire.decodeInPieces(new ByteArrayInputStream(bytes), 1, 100, piece -> false);
        assertThrows(
                WireException.class, () -> wire.decodeInPieces(new ByteArrayInputStream(bytes), 1, 100, piece -> true));
    }

    @Test
    void aLargeFieldThatTheReaderDoesNotKnowIsSkipped() {
        record Head(List<Point> points) {}
        List<Point> points = List.of(new Point(1, 2));
        byte[] bytes = Wire.of(Lists.class).encode(new Lists(points, List.of("b".repeat(101))));
        List<Head> pieces = new ArrayList<>();
        Wire.of(Head.class).decodeInPieces(new ByteArrayInputStream(bytes), 1_000, 100, pieces::add);
        assertEquals(List.of(new Head(points)), pieces);
    }
}
