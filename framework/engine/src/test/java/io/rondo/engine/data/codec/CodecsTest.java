package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.Descending;
import io.rondo.api.codec.NoCodecException;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Encoded values are restored, and their encodings have the order of the values. */
class CodecsTest {
    record Reading(String station, @Descending int day, byte[] raw) {}

    private static <T> byte[] encode(Codec<T> codec, T value) {
        ByteOutput out = new ByteOutput(1);
        codec.write(value, out);
        return Arrays.copyOf(out.bytes, out.position);
    }

    private static <T> T decode(Codec<T> codec, byte[] bytes) {
        return codec.read(new ByteInput().reset(bytes, 0, bytes.length));
    }

    private static <T extends Comparable<T>> void check(Class<T> type, T a, T b) {
        Codec<T> codec = Codecs.key(type);
        assertEquals(a, decode(codec, encode(codec, a)));
        int bytes = Arrays.compareUnsigned(encode(codec, a), encode(codec, b));
        assertEquals(Integer.signum(a.compareTo(b)), Integer.signum(bytes));
    }

    @Property
    void longsSortAsTheirBytes(@ForAll long a, @ForAll long b) {
        check(Long.class, a, b);
        Codec<Long> value = Codecs.value(Long.class);
        assertEquals(a, decode(value, encode(value, a)));
    }

    @Property
    void intsSortAsTheirBytes(@ForAll int a, @ForAll int b) {
        check(Integer.class, a, b);
    }

    @Property
    void doublesSortAsTheirBytes(@ForAll double a, @ForAll double b) {
        check(Double.class, a, b);
    }

    @Property
    void anyBytesCanBeReadAsAString(@ForAll byte[] bytes) {
        String text = Utf8.decode(bytes, 0, bytes.length);
        assertArrayEquals(bytes, encode(Codecs.key(String.class), text));
    }

    /** Lone surrogates that stand for the bytes of a character become that character, but keep their bytes. */
    @Property
    void encodingAStringAgainChangesNothing(@ForAll char[] chars) {
        Codec<String> codec = Codecs.key(String.class);
        byte[] bytes = encode(codec, new String(chars));
        assertArrayEquals(bytes, encode(codec, decode(codec, bytes)));
    }

    @Property
    void recordsAreRestoredAndOrderedByTheirComponents(
            @ForAll byte[] stationA, @ForAll int dayA, @ForAll byte[] stationB, @ForAll int dayB, @ForAll byte[] raw) {
        Codec<Reading> codec = Codecs.key(Reading.class);
        Reading a = new Reading(Utf8.decode(stationA, 0, stationA.length), dayA, raw);
        Reading b = new Reading(Utf8.decode(stationB, 0, stationB.length), dayB, raw);
        Reading back = decode(codec, encode(codec, a));
        assertEquals(a.station(), back.station());
        assertEquals(a.day(), back.day());
        assertArrayEquals(raw, back.raw());
        int expected = Arrays.compareUnsigned(stationA, stationB);
        expected = expected != 0 ? expected : Integer.compare(dayB, dayA); // the latest day first
        assertEquals(
                Integer.signum(expected), Integer.signum(Arrays.compareUnsigned(encode(codec, a), encode(codec, b))));
    }

    @Property
    void aGroupIsAPrefixOfTheKey(@ForAll byte[] station, @ForAll int dayA, @ForAll int dayB) {
        Codec<Reading> codec = Codecs.grouped(Codecs.key(Reading.class), List.of("station"));
        String name = Utf8.decode(station, 0, station.length);
        byte[] a = encode(codec, new Reading(name, dayA, new byte[0]));
        byte[] b = encode(codec, new Reading(name, dayB, new byte[0]));
        int length = codec.groupLength(a, 0, a.length);
        assertEquals(length, codec.groupLength(b, 0, b.length));
        assertArrayEquals(Arrays.copyOf(a, length), Arrays.copyOf(b, length));
    }

    @Test
    void groupingByOtherThanTheFirstComponentsIsRefused() {
        Codec<Reading> codec = Codecs.key(Reading.class);
        assertThrows(NoCodecException.class, () -> Codecs.grouped(codec, List.of("day")));
    }

    record Name(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && name.text.equalsIgnoreCase(text);
        }

        @Override
        public int hashCode() {
            return text.toLowerCase(Locale.ROOT).hashCode();
        }
    }

    record Digest(byte[] bytes) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Digest digest && Arrays.equals(digest.bytes, bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }

    record Person(int age, Name name) {}

    record Login(String name) {
        @Override
        public final boolean equals(Object other) {
            return other instanceof Login login && login.name.equalsIgnoreCase(name);
        }

        @Override
        public final int hashCode() {
            return name.toLowerCase(Locale.ROOT).hashCode();
        }
    }

    @Test
    void anEqualsThatIsDeclaredFinalIsTheAuthorsOwnToo() {
        NoCodecException refused = assertThrows(NoCodecException.class, () -> Codecs.key(Login.class));
        assertTrue(refused.getMessage().contains("its own equals"), refused.getMessage());
    }

    record Card(long id, String number, String city) {
        Card {
            Objects.requireNonNull(number);
        }

        @Override
        public String number() {
            return "****" + number.substring(4);
        }

        @Override
        public String city() {
            return city == null ? "unknown" : city;
        }
    }

    /** Its accessor undoes what its constructor does. */
    record Percent(int value) {
        Percent {
            value *= 100;
        }

        @Override
        public int value() {
            return value / 100;
        }
    }

    record Trimmed(String name, BigDecimal price) {
        Trimmed {
            name = name.trim();
            price = price.setScale(2, RoundingMode.HALF_UP);
        }
    }

    @Test
    void aRecordComesBackEqualWhateverItsAccessorsGive() {
        assertComesBack(Card.class, new Card(1, "12345678", null));
        assertComesBack(Percent.class, new Percent(7));
        assertComesBack(Trimmed.class, new Trimmed(" a ", BigDecimal.TEN));
    }

    private static <T> void assertComesBack(Class<T> type, T record) {
        for (Codec<T> codec : List.of(Codecs.key(type), Codecs.value(type))) {
            assertEquals(record, decode(codec, encode(codec, record)));
        }
    }

    record Unit(double x, double y) {
        Unit {
            double length = Math.sqrt(x * x + y * y);
            x /= length;
            y /= length;
        }
    }

    @Test
    void aConstructorMayRoundOtherwiseTheSecondTime() {
        Codec<Unit> codec = Codecs.value(Unit.class);
        assertEquals(
                Math.sqrt(0.5), decode(codec, encode(codec, new Unit(1, 1))).x(), 1e-15);
    }

    record Taxed(String shop, long cents) {
        Taxed {
            cents = cents * 121 / 100;
        }
    }

    record Tagged(String name) {
        Tagged(String name) {
            this.name = "#" + name;
        }
    }

    /** Refuses what it makes. */
    record Pseudonym(String address) {
        Pseudonym {
            address = address.substring(address.indexOf('@'), address.length() - 1)
                    .substring(1);
        }
    }

    record Nested(Taxed taxed, List<String> trail) {
        Nested {
            taxed = new Taxed(taxed.shop(), taxed.cents());
            trail = Stream.concat(trail.stream(), Stream.of("made")).toList();
        }
    }

    @Test
    void whatAConstructorHasDerivedComesBack() {
        assertComesBack(Taxed.class, new Taxed("a", 100));
        assertComesBack(Tagged.class, new Tagged("a"));
        assertComesBack(Pseudonym.class, new Pseudonym("ann@example.org"));
        Nested nested = new Nested(new Taxed("a", 100), List.of());
        assertComesBack(Nested.class, nested);
        assertEquals(nested, Codecs.value(Nested.class).copy(nested));
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Derived(double inverse, double negated, float next, Optional<Long> cents, byte[] doubled) {
        Derived {
            inverse = 1 / inverse;
            negated = -negated;
            next += 1;
            cents = cents.map(whole -> whole * 100);
            doubled = new byte[] {(byte) (2 * doubled[0])};
        }

        List<Object> all() {
            return List.of(inverse, negated, next, cents, Arrays.toString(doubled));
        }
    }

    record Hundredths(double share) {
        Hundredths {
            share /= 100;
        }

        @Override
        public double share() {
            return share * 100;
        }
    }

    @Test
    void derivedNumbersOptionalsAndArraysComeBackExactly() {
        Codec<Derived> codec = Codecs.value(Derived.class);
        Derived derived = new Derived(0, 0, 1_000_000, Optional.of(1L), new byte[] {1});
        assertEquals(derived.all(), decode(codec, encode(codec, derived)).all());
        for (int tenths = 0; tenths < 1000; tenths++) {
            Hundredths percent = new Hundredths(tenths / 10.0);
            assertEquals(
                    percent.share(),
                    Codecs.value(Hundredths.class).copy(percent).share(),
                    1e-9);
        }
    }

    record Amount(BigDecimal value) {}

    record Rounded(Amount amount, List<BigDecimal> parts) {
        Rounded {
            amount = new Amount(amount.value().setScale(2, RoundingMode.HALF_UP));
            parts = parts.stream()
                    .map(part -> part.setScale(2, RoundingMode.HALF_UP))
                    .toList();
        }
    }

    @Test
    void aConstructorRestoresTheScalesThatAKeyLoses() {
        assertComesBack(Rounded.class, new Rounded(new Amount(BigDecimal.TEN), List.of(BigDecimal.ONE)));
    }

    record Shifted(int value) {
        Shifted {
            value *= 2;
        }

        @Override
        public int value() {
            return value + 1;
        }
    }

    @Test
    void aComponentThatBothItsConstructorAndItsAccessorChangeIsRefused() {
        for (Codec<Shifted> codec : List.of(Codecs.key(Shifted.class), Codecs.value(Shifted.class))) {
            assertChanged("accessor value() of " + Shifted.class.getName(), () -> encode(codec, new Shifted(3)));
        }
    }

    private static void assertChanged(String part, Executable move) {
        RondoException refusal = assertThrows(RondoException.class, move);
        assertEquals(Finding.CHANGED_VALUE.code(), refusal.code());
        assertTrue(refusal.getMessage().contains(part), refusal.getMessage());
    }

    record Masked(String number) {
        Masked {
            number = number.strip();
        }

        @Override
        public String number() {
            return "****" + number.substring(4);
        }
    }

    @Test
    void aMaskDoesNotReplaceTheValue() {
        Codec<Masked> codec = Codecs.value(Masked.class);
        assertChanged("accessor number()", () -> encode(codec, new Masked("12345678")));
        assertChanged("accessor number()", () -> codec.copy(new Masked("12345678")));
    }

    @SuppressWarnings("ArrayRecordComponent")
    record InPlace(List<String> trail, long[] counts) {
        InPlace {
            trail.add("made");
            raise(counts);
        }

        private static void raise(long[] counts) {
            counts[0]++;
        }

        String all() {
            return trail + Arrays.toString(counts);
        }
    }

    @Test
    void whatAConstructorChangesInPlaceIsChangedOnce() {
        InPlace made = new InPlace(new ArrayList<>(), new long[1]);
        Codec<InPlace> codec = Codecs.key(InPlace.class);
        assertEquals("[made][1]", decode(codec, encode(codec, made)).all());
        assertEquals("[made][1]", ((InPlace) new BranchCopies().apply(made)).all());
        assertEquals("[made][1]", made.all());
    }

    @Test
    void aRecordWithItsOwnEqualsIsAValueButNoKey() {
        for (Class<?> type : List.of(Name.class, Person.class)) {
            NoCodecException refused = assertThrows(NoCodecException.class, () -> Codecs.key(type));
            assertTrue(refused.getMessage().contains("Name cannot be a key"), refused.getMessage());
            Codecs.value(type);
        }
        Codecs.key(Digest.class); // compares what the bytes say
    }

    @Test
    void aCurrencyIsAKey() {
        Codec<Currency> codec = Codecs.key(Currency.class);
        assertEquals(Currency.getInstance("NOK"), codec.decode(codec.encode(Currency.getInstance("NOK"))));
    }
}
