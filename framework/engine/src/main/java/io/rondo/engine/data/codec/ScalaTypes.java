package io.rondo.engine.data.codec;

import io.rondo.api.codec.NoCodecException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** What is particular to Scala's types. They are known by name, since Scala's library belongs to the program. */
final class ScalaTypes {
    private static final String LIST = "scala.collection.immutable.List";

    /** The supported containers, each with the method that makes it of a list. */
    private static final Map<String, String> FROM_LIST = Map.of(
            "scala.Option",
            "headOption",
            LIST,
            "toList",
            "scala.collection.Seq",
            "toList",
            "scala.collection.immutable.Seq",
            "toList",
            "scala.collection.immutable.Vector",
            "toVector");

    private ScalaTypes() {}

    static boolean isCaseClass(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers()) && DataType.inherits(type, "scala.Product");
    }

    /** The compiler calls the parameter of its own {@code equals} x$1 or x$0, and writes none if one is inherited. */
    static boolean ownEquals(Class<?> caseClass) {
        try {
            return !caseClass
                    .getDeclaredMethod("equals", Object.class)
                    .getParameters()[0]
                    .getName()
                    .startsWith("x$");
        } catch (NoSuchMethodException e) {
            return true;
        }
    }

    /**
     * {@code equals} compares the first parameter list only. These are the parameters for which {@code copy} has
     * defaults.
     */
    static void requireAllCompared(Class<?> caseClass, int parameters) {
        long compared = Arrays.stream(caseClass.getDeclaredMethods())
                .filter(method -> !method.isBridge() && method.getName().matches("copy\\$default\\$\\d+"))
                .count();
        if (compared != parameters) {
            throw new NoCodecException(
                    "The case class " + caseClass.getName() + " cannot be a key, since its equals may"
                            + " ignore some of its parameters. Declare it outside of classes, with one parameter list,"
                            + " without repeated parameters and without a copy method of its own.");
        }
    }

    /** Finds the codecs of what a case class or a container of Scala holds. */
    static Function<DataType, Codec<Object>> parts(
            DataType owner, boolean key, Function<DataType, Codec<Object>> find) {
        return part -> {
            if (part.type() == Object.class) {
                throw unknownPart(owner);
            }
            Codec<Object> codec = find.apply(part);
            return key && (part.type() == Double.class || part.type() == Float.class) ? withOneZero(codec) : codec;
        };
    }

    private static NoCodecException unknownPart(DataType owner) {
        return new NoCodecException("The type " + owner + " does not tell what it holds. Scala erases Int, Long, Double"
                + " and the like in type arguments, and classOf erases all of them. Write java.lang.Integer for Int"
                + " there, or use a case class with fields of these types.");
    }

    /** The codec of an option or a sequence; null for other types. */
    static Codec<Object> container(DataType type, boolean key, Function<DataType, Codec<Object>> find) {
        String conversion = FROM_LIST.get(type.type().getName());
        if (conversion == null) {
            return null;
        }
        if (type.arguments().isEmpty()) {
            throw unknownPart(type);
        }
        Codec<Object> elements = parts(type, key, find).apply(type.arguments().get(0));
        try {
            ClassLoader loader = type.type().getClassLoader();
            Class<?> list = loader.loadClass(LIST);
            Object nil = loader.loadClass("scala.collection.immutable.Nil$")
                    .getField("MODULE$")
                    .get(null);
            Method prepend = list.getMethod("$colon$colon", Object.class);
            Method convert = list.getMethod(conversion);
            Method iterator = type.type().getMethod("iterator");
            Method hasNext = iterator.getReturnType().getMethod("hasNext");
            Method next = iterator.getReturnType().getMethod("next");
            return new CollectionCodec<>(
                    type.toString(),
                    List.of(elements),
                    false,
                    value -> {
                        List<Object> all = new ArrayList<>();
                        Object rest = call(iterator, value);
                        while ((Boolean) call(hasNext, rest)) {
                            all.add(call(next, rest));
                        }
                        return all;
                    },
                    all -> {
                        Object result = nil;
                        for (int i = all.size() - 1; i >= 0; i--) {
                            result = call(prepend, result, all.get(i));
                        }
                        return call(convert, result);
                    });
        } catch (ReflectiveOperationException e) {
            throw new NoCodecException("The type " + type + " of this version of Scala is not supported (" + e
                    + "). Use java.util.List or java.util.Optional.");
        }
    }

    private static Object call(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(method + " failed", e);
        }
    }

    /** For a type without a codec of its own: throws with advice if it is Scala's and no fallback could serve. */
    static void refuseUnsupported(DataType type, boolean key) {
        Class<?> raw = type.type();
        boolean library = raw.getName().startsWith("scala.");
        boolean open = !raw.isArray() && Modifier.isAbstract(raw.getModifiers());
        String advice;
        if (raw.getName().equals("scala.math.BigDecimal")
                || key && raw.getName().equals("scala.math.BigInt")) {
            advice = "Use java.math.BigDecimal or java.math.BigInteger, which .bigDecimal and .bigInteger return.";
        } else if (library && (key || open)) {
            advice = "Use Option, List, Seq, Vector, a tuple or a case class, or Set and Map of java.util.";
        } else if (open && isCompiledByScala(raw)) {
            advice = "The cases of a trait or an abstract class are not known at run time, even if it is sealed."
                    + " Use one case class with an Option for each case, or a Java enum.";
        } else if (key && isCaseClass(raw)) {
            advice = "Give the case class one constructor, one parameter list and no var in its body.";
        } else {
            return;
        }
        throw new NoCodecException(
                "The Scala type " + type + " cannot be in a " + (key ? "key. " : "value. ") + advice);
    }

    private static boolean isCompiledByScala(Class<?> type) {
        return type != null
                && (Arrays.stream(type.getAnnotations())
                                .anyMatch(one -> one.annotationType().getName().startsWith("scala.reflect.Scala"))
                        || isCompiledByScala(type.getEnclosingClass()));
    }

    /** Writes -0.0 as 0.0, since they are equal in Scala. */
    private static Codec<Object> withOneZero(Codec<Object> floating) {
        NumberCodec<Object> numbers = (NumberCodec<Object>) floating;
        ToLongFunction<Object> toLong = value -> NumberCodec.sortable(((Number) value).doubleValue() + 0.0);
        return new NumberCodec<>(numbers.name(), numbers.fixedLength(), toLong, numbers.fromLong());
    }
}
