package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.DefaultSerializers;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Serializers for classes of the JDK that ordinary beans hold, and that Kryo would otherwise take apart by reflection. */
final class JdkSerializers {
    private static final List<Object> NONE = List.of();

    /** By class. That of {@code Stream.toList} may hold nulls, which Kryo's own serializer refuses. Views of sets and maps are not among them, since they hide a comparator. */
    private static final Map<Class<?>, Serializer<?>> READ_ONLY = Map.of(
            NONE.getClass(),
                    new View<List<?>>(ArrayList::new, list -> list.stream().toList()),
            Collections.unmodifiableList(NONE).getClass(),
                    new View<List<?>>(ArrayList::new, Collections::unmodifiableList),
            Collections.unmodifiableList(NONE).getClass().getSuperclass(),
                    new View<List<?>>(ArrayList::new, Collections::unmodifiableList),
            Collections.unmodifiableCollection(NONE).getClass(),
                    new View<Collection<?>>(ArrayList::new, Collections::unmodifiableCollection));

    /** By class. A queue or a sorted collection is written with its comparator. */
    private static final Map<Class<?>, Serializer<?>> COMPARATORS = Map.of(
            Comparator.reverseOrder().getClass(), new Constant(Comparator.reverseOrder()),
            String.CASE_INSENSITIVE_ORDER.getClass(), new Constant(String.CASE_INSENSITIVE_ORDER),
            String.CASE_INSENSITIVE_ORDER.reversed().getClass(),
                    new View<Comparator<?>>(Comparator::reversed, Comparator::reversed));

    /** Kryo has serializers for these. */
    private static final Pattern PLAIN_COLLECTION = Pattern.compile(
            "java\\.util\\.(ArrayDeque|PriorityQueue|Arrays\\$ArrayList|(Regular|Jumbo)?EnumSet"
                    + "|Collections\\$(Empty|Singleton)(List|Set|Map)|ImmutableCollections\\$(List12|Set12|SetN|Map1|MapN)|concurrent\\.ConcurrentHashMap)");

    private JdkSerializers() {}

    static void addTo(Kryo kryo) {
        kryo.addDefaultSerializer(UUID.class, new DefaultSerializers.UUIDSerializer());
        kryo.addDefaultSerializer(URI.class, new DefaultSerializers.URISerializer());
    }

    /** Empty unless exactly this class needs a serializer of ours. */
    static Optional<Serializer<?>> of(Class<?> type) {
        if (type == EnumMap.class) {
            return Optional.of(new EnumMapSerializer());
        }
        return Optional.ofNullable(
                StatisticsSerializer.TYPES.contains(type)
                        ? new StatisticsSerializer()
                        : READ_ONLY.getOrDefault(type, COMPARATORS.get(type)));
    }

    static boolean isSupported(Class<?> type) {
        return of(type).isPresent() || PLAIN_COLLECTION.matcher(type.getName()).matches();
    }

    /** For a class with one instance, which needs no bytes. */
    private static final class Constant extends Serializer<Object> {
        private final Object instance;

        Constant(Object instance) {
            this.instance = instance;
        }

        @Override
        public void write(Kryo kryo, Output output, Object same) {}

        @Override
        public Object read(Kryo kryo, Input input, Class<?> type) {
            return instance;
        }
    }

    /** Writes what a view shows, such as a copy of its elements, and reads that as a new view. It has no state. */
    private static final class View<T> extends Serializer<T> {
        private final UnaryOperator<T> copy;
        private final UnaryOperator<T> wrap;

        View(UnaryOperator<T> copy, UnaryOperator<T> wrap) {
            this.copy = copy;
            this.wrap = wrap;
        }

        @Override
        public void write(Kryo kryo, Output output, T view) {
            kryo.writeClassAndObject(output, copy.apply(view));
        }

        @Override
        @SuppressWarnings("unchecked") // write has made it so
        public T read(Kryo kryo, Input input, Class<? extends T> type) {
            return wrap.apply((T) kryo.readClassAndObject(input));
        }
    }
}
