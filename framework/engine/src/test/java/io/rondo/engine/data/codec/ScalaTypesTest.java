package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.codec.NoCodecException;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.Product;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

/** Scala's types. The case classes have the fields and methods that javap shows for those of Scala 2.13. */
@SuppressWarnings({"unused", "overrides", "EqualsHashCode"})
class ScalaTypesTest {
    abstract static class Case implements Product {
        @Override
        public int productArity() {
            return 1;
        }

        @Override
        public Object productElement(int index) {
            return copy$default$1();
        }

        @Override
        public boolean canEqual(Object other) {
            return true;
        }

        abstract String copy$default$1();
    }

    /** {@code case class Lazy(s: String) { lazy val u = s + s }} */
    static final class Lazy extends Case {
        private String u;
        private final String s;
        private volatile boolean bitmap$0;

        Lazy(String s) {
            this.s = s;
        }

        private String u$lzycompute() {
            return s + s;
        }

        @Override
        String copy$default$1() {
            return s;
        }

        @Override
        public boolean equals(Object x$1) {
            return x$1 instanceof Lazy other && s.equals(other.s);
        }
    }

    /** {@code case class Curried(s: String)(val n: Int)} */
    static final class Curried extends Case {
        private final String s;
        private final int n;

        Curried(String s, int n) {
            this.s = s;
            this.n = n;
        }

        @Override
        String copy$default$1() {
            return s;
        }

        @Override
        public boolean equals(Object x$1) {
            return x$1 instanceof Curried other && s.equals(other.s);
        }
    }

    /** {@code case class AnyCase(s: String) { override def equals(o: Any) = … }} */
    static final class AnyCase extends Case {
        private final String s;

        AnyCase(String s) {
            this.s = s;
        }

        @Override
        String copy$default$1() {
            return s;
        }

        @Override
        public boolean equals(Object o) {
            return o instanceof AnyCase other && s.equalsIgnoreCase(other.s);
        }
    }

    private static DataType type(Class<?> raw, Class<?>... arguments) {
        return new DataType(raw, Arrays.stream(arguments).map(DataType::of).toList());
    }

    private static <T> byte[] encode(Codec<T> codec, T value) {
        ByteOutput out = new ByteOutput(16);
        codec.write(value, out);
        return Arrays.copyOf(out.bytes, out.position);
    }

    private static <T> T sent(Codec<T> codec, T value) {
        byte[] bytes = encode(codec, value);
        return codec.read(new ByteInput().reset(bytes, 0, bytes.length));
    }

    private static void assertKept(DataType type, Object value) {
        assertEquals(value, type.type().cast(sent(Codecs.key(type), value)));
        assertEquals(value, sent(Codecs.value(type), value));
    }

    private static void assertNoKey(DataType type, String advice) {
        String message =
                assertThrows(NoCodecException.class, () -> Codecs.key(type)).getMessage();
        assertTrue(message.contains(advice) && message.contains(type.type().getName()), message);
    }

    @Test
    void aLazyValueIsNotTakenForAParameter() {
        assertKept(type(Lazy.class), new Lazy("a"));
    }

    @Test
    void aClassWhoseEqualsIsNotThatOfItsParametersIsAValueButNoKey() {
        assertNoKey(type(AnyCase.class), "its own equals");
        assertNoKey(type(Curried.class), "one parameter list");
        assertEquals(7, sent(Codecs.value(Curried.class), new Curried("a", 7)).n);
    }

    @Test
    void bothZerosAreOneKeyAndTwoValues() {
        DataType type = type(Tuple2.class, Double.class, Float.class);
        assertArrayEquals(
                encode(Codecs.key(type), new Tuple2<>(0.0, 0f)), encode(Codecs.key(type), new Tuple2<>(-0.0, -0f)));
        assertEquals(
                "(-0.0,-0.0)", sent(Codecs.value(type), new Tuple2<>(-0.0, -0f)).toString());
    }

    @Test
    void optionsSequencesAndTuplesAreKept() {
        var list = CollectionConverters.asScala(List.of("b", "a", "c")).toList();
        assertKept(type(Option.class, String.class), Option.empty());
        assertKept(type(Option.class, String.class), Option.apply("a"));
        assertKept(type(scala.collection.immutable.List.class, String.class), list);
        assertKept(type(scala.collection.immutable.Seq.class, String.class), list.toVector());
        assertKept(type(scala.collection.immutable.Vector.class, String.class), list.toVector());
        assertKept(type(Tuple2.class, Integer.class, Integer.class), new scala.Tuple2$mcII$sp(1, 2));
    }

    @Test
    void otherTypesAreRefusedWithWhatToUse() {
        assertNoKey(type(Option.class, Object.class), "java.lang.Integer");
        assertNoKey(type(scala.math.BigDecimal.class), "java.math.BigDecimal");
        assertNoKey(type(scala.collection.immutable.Map.class), "java.util");
    }
}
