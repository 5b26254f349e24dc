package io.rondo.engine.data.codec;

import io.rondo.api.codec.NoCodecException;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;

/** Finds the codec of a type. */
public final class Codecs {
    /**
     * Limits the nesting of records. Types such as {@code record N<T>(N<List<T>> next)} would otherwise recurse for
     * ever, each time with new type arguments.
     */
    private static final int MAX_DEPTH = 100;

    /** Abstract classes whose values are encoded by their own classes. Java infers Record for a choice of two records. */
    private static final Set<String> OPEN = Set.of("java.lang.Record", "com.fasterxml.jackson.databind.JsonNode");

    private Codecs() {}

    /** Whether a codec is for keys, or for values. */
    private enum Use {
        KEY,
        /** Keys whose lists are ordered. The fingerprints of stored jobs name the other encoding for the keys of groups. */
        SORT_KEY,
        /** Keys whose decimals keep their scales. */
        EXACT_KEY,
        VALUE,
        /** Values whose declared types tell the classes of all that they hold. */
        DECLARED_VALUE;

        boolean isKey() {
            return this != VALUE && this != DECLARED_VALUE;
        }
    }

    /**
     * The codec for keys other than null. Equal keys have equal encodings, which sort as the keys do if the codec is
     * ordered. Decimals are equal by value, and are read with their {@link Decimals#canonicalScale}.
     */
    public static <T> Codec<T> key(Class<T> type) {
        return key(DataType.of(type));
    }

    /** The same for a type that may have type arguments. */
    public static <T> Codec<T> key(DataType type) {
        return find(type, Use.KEY, List.of());
    }

    /** The codec for the keys of groups, joins and lookups: that of {@link #key}, and null, which sorts first. */
    public static <T> Codec<T> shuffleKey(DataType type) {
        Codec<T> codec = key(type);
        return type.type() == Void.class ? codec : new NullKeyCodec<>(codec);
    }

    /** The codec of {@link #key} if that is ordered. Otherwise one in which lists are, though other types may not be. */
    public static <T> Codec<T> sortKey(DataType type) {
        Codec<T> codec = key(type);
        IgnoredCode.inOrder(type);
        return codec.ordered() ? codec : find(type, Use.SORT_KEY, List.of());
    }

    /** That of {@link #sortKey}, and null. */
    public static <T> Codec<T> sortedShuffleKey(DataType type) {
        Codec<T> codec = shuffleKey(type);
        IgnoredCode.inOrder(type);
        return codec.ordered() ? codec : new NullKeyCodec<>(sortKey(type));
    }

    /** An ordered codec for keys whose {@link #key} codec lacks an order only because of lists. Otherwise empty. */
    public static Optional<Codec<Object>> withOrderedLists(DataType type) {
        // The lists of an open type are ordered already, and its ordered codec would refuse some elements.
        if (type.isOpen() || key(type).ordered()) {
            return Optional.empty();
        }
        return Optional.of(Codecs.<Object>find(type, Use.SORT_KEY, List.of())).filter(Codec::ordered);
    }

    /** That of {@link #withOrderedLists}, and null. */
    public static Optional<Codec<Object>> shuffleKeyWithOrderedLists(DataType type) {
        return withOrderedLists(type).map(NullKeyCodec::new);
    }

    /** Like {@link #key}, but each key is read as it was written, so decimals of different scales differ. */
    public static <T> Codec<T> exactKey(Class<T> type) {
        return find(DataType.of(type), Use.EXACT_KEY, List.of());
    }

    /** The codec for values, which may be null. It may be more compact than that for keys, but not ordered. */
    public static <T> Codec<T> value(Class<T> type) {
        return value(DataType.of(type));
    }

    /** The same for a type that may have type arguments. */
    @SuppressWarnings("unchecked")
    public static <T> Codec<T> value(DataType type) {
        if (type.type() == Long.class) {
            return (Codec<T>) new LongValueCodec();
        }
        Codec<T> codec = find(type, Use.VALUE, List.of());
        if (codec instanceof BytesCodec<T> bytes) {
            return bytes.nullable();
        }
        if (codec.fixedLength() == 0) {
            return type.type() == Void.class ? codec : new NullFirstCodec<>(codec);
        }
        return new NullableCodec<>(codec);
    }

    /** A codec for values other than null, unless only the values themselves can tell whether they have one. */
    static Codec<Object> declaredValue(DataType type) {
        return find(type, Use.DECLARED_VALUE, List.of());
    }

    /** @param around the records that contain the type, the outermost first */
    @SuppressWarnings("unchecked")
    private static <T> Codec<T> find(DataType type, Use use, List<DataType> around) {
        Class<?> raw = type.type();
        Codec<?> scalar = use.isKey() && use != Use.EXACT_KEY && raw == BigDecimal.class
                ? BigDecimalCodec.BY_VALUE
                : !use.isKey() && raw == Date.class ? DateCodec.ofValues() : ScalarCodecs.of(raw);
        if (scalar != null) {
            return (Codec<T>) scalar;
        }
        if (type.isUnknown()) {
            return (Codec<T>) open(use);
        }
        if (raw.isEnum()) {
            Object[] constants = raw.getEnumConstants();
            return (Codec<T>) new NumberCodec<>(
                    raw.getName(), 4, constant -> ((Enum<?>) constant).ordinal(), n -> constants[(int) n]);
        }
        Optional<Codec<Object>> singleton = SingletonCodec.of(raw);
        if (singleton.isPresent()) {
            return (Codec<T>) singleton.get();
        }
        Codec<?> structured = StructuredCodecs.of(
                type,
                use.isKey(),
                use == Use.SORT_KEY || (use.isKey() && type.isOpen()),
                part -> find(
                        use == Use.VALUE && part.type() == Object.class && raw.getClassLoader() == null
                                ? DataType.unknown()
                                : part,
                        use,
                        around));
        if (structured != null) {
            return (Codec<T>) structured;
        }
        List<DataType> within = new ArrayList<>(around);
        within.add(type);
        Optional<Properties> properties = Properties.of(raw);
        if (properties.isPresent()) {
            if (use.isKey() && properties.get().ownEquals(raw)) {
                throw new NoCodecException("The type " + raw.getName() + " cannot be a key, since it has its own"
                        + " equals, and keys are compared by their components. Make the key a record of what must be"
                        + " equal.");
            }
            if (around.contains(type) || around.size() > MAX_DEPTH) {
                throw new NoCodecException(
                        "The type " + raw.getName() + " contains itself, which Rondo does not support."
                                + " Put the nested values into a list of another type.");
            }

            if (use.isKey()) {
                IgnoredCode.inKey(properties.get());
            }
            Function<DataType, Codec<Object>> parts = part -> find(
                    use == Use.VALUE && part.type() == Object.class && raw.getTypeParameters().length == 0
                            ? DataType.unknown()
                            : part,
                    use,
                    within);
            if (ScalaTypes.isCaseClass(raw)) {
                if (use.isKey()) {
                    ScalaTypes.requireAllCompared(raw, properties.get().all().size());
                }
                parts = ScalaTypes.parts(type, use.isKey(), parts);
            }
            return use.isKey()
                    ? RecordCodec.of(type, properties.get(), parts)
                    : RecordValueCodec.of(type, properties.get(), parts);
        }
        Optional<RegisteredCodec> registered = RegisteredCodec.of(raw, RegisteredCodec.jobLoader());
        if (registered.isPresent()) {
            if (around.contains(type)) {
                throw new NoCodecException("The codec of " + raw.getName()
                        + " converts it to a type that contains it. Convert it to standard types.");
            }

            return (Codec<T>) registered.get().around(find(registered.get().stored(), use, within));
        }
        ScalaTypes.refuseUnsupported(type, use.isKey());
        if (use.isKey() && raw == Currency.class) {
            return (Codec<T>) ScalarCodecs.currency();
        }
        if (use.isKey() && ArrayKeyCodec.isArrayOfPrimitives(raw)) {
            return (Codec<T>) new ArrayKeyCodec(raw.componentType());
        }
        if (use == Use.VALUE && OPEN.contains(raw.getName())) {
            return (Codec<T>) open(use);
        }
        if (use.isKey()) {
            throw new NoCodecException("The type " + type + " cannot be a key: Rondo compares the bytes of keys, and"
                    + " those of equal values may differ."
                    + " Make it a record of standard types, or use one of its fields as the"
                    + " key, such as its name. Or register a ValueCodec for it.");
        }
        return fallback(type);
    }

    /** It finds codecs as objects come, perhaps on a thread that is not the job's. */
    private static Codec<Object> open(Use use) {
        ClassLoader loader = RegisteredCodec.jobLoader();
        Function<DataType, Codec<Object>> later = type -> {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(loader);
            try {
                Codec<Object> codec = find(type, use, List.of());
                if (use == Use.SORT_KEY) {
                    IgnoredCode.inOpenOrder(type);
                }
                return codec;
            } finally {
                thread.setContextClassLoader(before);
            }
        };
        return new OpenCodec(later, use == Use.SORT_KEY, loader);
    }

    /** The codec of a record key that groups by its first components. */
    public static <T> Codec<T> grouped(Codec<T> codec, List<String> components) {
        if (codec instanceof NullKeyCodec<T> nullable) {
            return new NullKeyCodec<>(grouped(nullable.codec(), components));
        }
        if (codec instanceof RecordCodec<T> record) {
            return record.groupedBy(components);
        }
        throw new NoCodecException("groupBy(" + components + ") needs a record as the key; the key is " + codec.name()
                + ". Make a record with these components.");
    }

    @SuppressWarnings("unchecked")
    private static <T> Codec<T> fallback(DataType type) {
        boolean concrete = type.type() != Object.class
                && (type.type().isArray() || !Modifier.isAbstract(type.type().getModifiers()));
        Class<T> raw = (Class<T>) type.type();
        Optional<Codec<T>> found = HadoopCodecs.of(raw).or(() -> byFields(raw));
        if (found.isPresent()) {
            return found.get();
        }
        throw new NoCodecException("There is no codec for " + type + ". "
                + (!concrete
                        ? "It does not determine the class of the values."
                                + " Use that class, or a sealed interface of records."
                        : "Make it a record of standard types"
                                + (Fallbacks.ALL.isEmpty() ? ", or put rondo-kryo on the class path." : ".")));
    }

    /** The codec that takes any object apart, if the class path has one for this class. */
    public static <T> Optional<Codec<T>> byFields(Class<T> type) {
        return Fallbacks.ALL.stream()
                .flatMap(fallbacks -> fallbacks.find(type).stream())
                .findFirst();
    }

    /** The class path is searched once, and only if a type needs it. */
    private static final class Fallbacks {
        static final List<FallbackCodecs> ALL =
                ServiceLoader.load(FallbackCodecs.class, Codecs.class.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .toList();
    }
}
