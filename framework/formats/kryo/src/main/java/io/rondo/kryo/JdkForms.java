package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.serializers.MapSerializer;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Function;
import java.util.function.Predicate;

/** The {@linkplain ExactForm exact forms} of the JDK's classes of which Kryo leaves something out. */
@SuppressWarnings({"unchecked", "JavaUtilDate"}) // each form gets only objects of its class
final class JdkForms {
    private final Encoding encoding;
    private final Class<?> type;
    private final Serializer<?> usual;

    private JdkForms(Encoding encoding, Class<?> type, Serializer<?> usual) {
        this.encoding = encoding;
        this.type = type;
        this.usual = usual;
    }

    /** Returns Kryo's usual serializer if that keeps all objects of the class. */
    static Serializer<?> of(Class<?> type, Serializer<?> usual, Encoding encoding) {
        return new JdkForms(encoding, type, usual).find();
    }

    /** Whether the present value leaves out an argument of the class's constructor, such as a comparator that is a lambda. */
    static boolean omitsArgumentOf(Class<?> type, Encoding encoding) {
        return encoding.omitsAny(part -> part.endsWith(" of a " + type.getName()));
    }

    private Serializer<?> find() {
        if (type == ZonedDateTime.class) {
            Codec<ZonedDateTime> codec = Codecs.value(ZonedDateTime.class);
            return form(
                    new AsBytes<>(codec::encode, codec::decode),
                    time -> !time.equals(time.withEarlierOffsetAtOverlap()));
        } else if (type == Locale.class) {
            return form(new LanguageTag(), locale -> !locale.getScript().isEmpty() || locale.hasExtensions());
        } else if (TimeZone.class.isAssignableFrom(type)) {
            return form(new OwnZone(), JdkForms::hasOwnRules);
        } else if (type == GregorianCalendar.class) {
            // Kryo reads each calendar as one of the default locale's kind.
            boolean otherKind = Calendar.getInstance().getClass() != type;
            return form(new Gregorian(), calendar -> otherKind || hasOwnRules(calendar.getTimeZone()));
        } else if (type == LinkedHashMap.class) {
            return map("order", JdkForms::accessOrder, order -> new LinkedHashMap<>(16, 0.75f, true));
        } else if (type == Properties.class) {
            return map(
                    "table of defaults",
                    map -> JdkFields.get(map, "defaults"),
                    all -> new Properties((Properties) all));
        } else if (type == ConcurrentSkipListSet.class) {
            return collection(
                    "comparator",
                    set -> ((ConcurrentSkipListSet<?>) set).comparator(),
                    order -> new ConcurrentSkipListSet<>((Comparator<Object>) order));
        } else if (type == PriorityBlockingQueue.class) {
            return collection(
                    "comparator",
                    queue -> ((PriorityBlockingQueue<?>) queue).comparator(),
                    order -> new PriorityBlockingQueue<>(1, (Comparator<Object>) order));
        } else if (type == ArrayBlockingQueue.class) {
            return collection("capacity", JdkForms::capacity, capacity -> new ArrayBlockingQueue<>((int) capacity));
        } else if (type == LinkedBlockingQueue.class) {
            return collection("capacity", JdkForms::capacity, capacity -> new LinkedBlockingQueue<>((int) capacity));
        } else if (type == LinkedBlockingDeque.class) {
            return collection("capacity", JdkForms::capacity, capacity -> new LinkedBlockingDeque<>((int) capacity));
        }
        return usual;
    }

    private <T> Serializer<T> form(Serializer<T> exact, Predicate<T> needed) {
        return new ExactForm<>(encoding, (Serializer<T>) usual, exact, needed);
    }

    /** @param argument what the constructor must be given; null if Kryo's choice of constructor is right */
    private Serializer<?> map(String name, Function<Object, Object> argument, Function<Object, Map<?, ?>> constructor) {
        String part = "The " + name + " of a " + type.getName();
        return form(
                new MapSerializer<Map<?, ?>>() {
                    @Override
                    protected void writeHeader(Kryo kryo, Output output, Map<?, ?> map) {
                        encoding.attempt(part, () -> kryo.writeClassAndObject(output, argument.apply(map)));
                    }

                    @Override
                    protected Map<?, ?> create(Kryo kryo, Input input, Class<? extends Map<?, ?>> same, int size) {
                        return constructor.apply(kryo.readClassAndObject(input));
                    }
                },
                map -> argument.apply(map) != null && encoding.keeps(part));
    }

    /** The same for a collection. */
    private Serializer<?> collection(
            String name, Function<Object, Object> argument, Function<Object, Collection<?>> constructor) {
        String part = "The " + name + " of a " + type.getName();
        return form(
                new CollectionSerializer<Collection<?>>() {
                    @Override
                    protected void writeHeader(Kryo kryo, Output output, Collection<?> all) {
                        encoding.attempt(part, () -> kryo.writeClassAndObject(output, argument.apply(all)));
                    }

                    @Override
                    protected Collection<?> create(
                            Kryo kryo, Input input, Class<? extends Collection<?>> same, int size) {
                        return constructor.apply(kryo.readClassAndObject(input));
                    }
                },
                all -> argument.apply(all) != null && encoding.keeps(part));
    }

    private static Object accessOrder(Object map) {
        return (boolean) JdkFields.get(map, "accessOrder") ? true : null;
    }

    private static Object capacity(Object object) {
        BlockingQueue<?> queue = (BlockingQueue<?>) object;
        int capacity = queue.size() + queue.remainingCapacity();
        return capacity == Integer.MAX_VALUE ? null : capacity;
    }

    /** Kryo writes only a zone's id. */
    private static boolean hasOwnRules(TimeZone zone) {
        return !zone.equals(TimeZone.getTimeZone(zone.getID()));
    }

    private static final class AsBytes<T> extends Serializer<T> {
        private final Function<T, byte[]> encode;
        private final Function<byte[], T> decode;

        AsBytes(Function<T, byte[]> encode, Function<byte[], T> decode) {
            this.encode = encode;
            this.decode = decode;
        }

        @Override
        public void write(Kryo kryo, Output output, T object) {
            byte[] bytes = encode.apply(object);
            output.writeVarInt(bytes.length, true);
            output.writeBytes(bytes);
        }

        @Override
        public T read(Kryo kryo, Input input, Class<? extends T> type) {
            return decode.apply(input.readBytes(input.readVarInt(true)));
        }
    }

    private static final class LanguageTag extends Serializer<Locale> {
        @Override
        public void write(Kryo kryo, Output output, Locale locale) {
            output.writeString(locale.toLanguageTag());
        }

        @Override
        public Locale read(Kryo kryo, Input input, Class<? extends Locale> type) {
            return Locale.forLanguageTag(input.readString());
        }
    }

    private final class Gregorian extends Serializer<GregorianCalendar> {
        private static final String ZONE = "The zone of a calendar";

        @Override
        public void write(Kryo kryo, Output output, GregorianCalendar calendar) {
            TimeZone zone = calendar.getTimeZone();
            TimeZone written = hasOwnRules(zone) && !encoding.keeps(ZONE) ? TimeZone.getTimeZone(zone.getID()) : zone;
            encoding.attempt(ZONE, () -> kryo.writeClassAndObject(output, written));
            output.writeLong(calendar.getGregorianChange().getTime());
            output.writeBoolean(calendar.isLenient());
            output.writeByte(calendar.getFirstDayOfWeek());
            output.writeByte(calendar.getMinimalDaysInFirstWeek());
            output.writeLong(calendar.getTimeInMillis());
        }

        @Override
        public GregorianCalendar read(Kryo kryo, Input input, Class<? extends GregorianCalendar> type) {
            GregorianCalendar calendar = new GregorianCalendar((TimeZone) kryo.readClassAndObject(input));
            calendar.setGregorianChange(new Date(input.readLong()));
            calendar.setLenient(input.readBoolean());
            calendar.setFirstDayOfWeek(input.readByte());
            calendar.setMinimalDaysInFirstWeek(input.readByte());
            calendar.setTimeInMillis(input.readLong());
            return calendar;
        }
    }
}
