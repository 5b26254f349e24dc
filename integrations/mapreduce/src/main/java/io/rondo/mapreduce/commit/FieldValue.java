package io.rondo.mapreduce.commit;

import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;

/**
 * The value of a committer's field as text. Only enums and the types listed here have that form, so what a file holds
 * never chooses a class to instantiate.
 *
 * @param words a type, then its text; or a collection's type and size, then its elements, or keys and values in turn
 */
record FieldValue(List<String> words) {
    private static final String NULL = "null";

    /** Also ends the descent into a collection that contains itself. */
    private static final int MAX_DEPTH = 8;

    private static final Map<String, Function<String, Object>> PARSERS = Map.ofEntries(
            parser(String.class, text -> text),
            parser(Boolean.class, Boolean::valueOf),
            parser(Character.class, text -> text.charAt(0)),
            parser(Byte.class, Byte::valueOf),
            parser(Short.class, Short::valueOf),
            parser(Integer.class, Integer::valueOf),
            parser(Long.class, Long::valueOf),
            parser(Float.class, Float::valueOf),
            parser(Double.class, Double::valueOf),
            parser(BigInteger.class, BigInteger::new),
            parser(BigDecimal.class, BigDecimal::new),
            parser(AtomicBoolean.class, text -> new AtomicBoolean(Boolean.parseBoolean(text))),
            parser(AtomicInteger.class, text -> new AtomicInteger(Integer.parseInt(text))),
            parser(AtomicLong.class, text -> new AtomicLong(Long.parseLong(text))),
            parser(byte[].class, HexFormat.of()::parseHex),
            parser(UUID.class, UUID::fromString),
            parser(Instant.class, Instant::parse),
            parser(Date.class, text -> Date.from(Instant.parse(text))),
            parser(File.class, File::new),
            parser(URI.class, URI::create),
            parser(Path.class, text -> new Path(URI.create(text))));

    private static final Map<String, Supplier<Object>> COLLECTIONS = new HashMap<>();

    static {
        Stream.<Supplier<Object>>of(
                        ArrayList::new,
                        LinkedList::new,
                        ArrayDeque::new,
                        CopyOnWriteArrayList::new,
                        HashSet::new,
                        LinkedHashSet::new,
                        TreeSet::new,
                        HashMap::new,
                        LinkedHashMap::new,
                        TreeMap::new,
                        ConcurrentHashMap::new)
                .forEach(empty -> COLLECTIONS.put(empty.get().getClass().getName(), empty));
    }

    private static Map.Entry<String, Function<String, Object>> parser(Class<?> type, Function<String, Object> parse) {
        return Map.entry(type.getName(), parse);
    }

    /** Empty if the value, or one within it, has another type. */
    static Optional<FieldValue> of(Object value) {
        List<String> words = new ArrayList<>();
        return write(value, words, 0) ? Optional.of(new FieldValue(words)) : Optional.empty();
    }

    private static boolean write(Object value, List<String> words, int depth) {
        if (value == null) {
            return words.addAll(List.of(NULL, ""));
        } else if (value instanceof Enum<?> constant) {
            return words.addAll(List.of(constant.getDeclaringClass().getName(), constant.name()));
        }
        String type = value.getClass().getName();
        if (PARSERS.containsKey(type)) {
            return words.addAll(List.of(type, text(value)));
        } else if (!COLLECTIONS.containsKey(type) || depth == MAX_DEPTH || hasComparator(value)) {
            return false;
        }
        List<?> elements = value instanceof Map<?, ?> map
                ? map.entrySet().stream()
                        .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                        .toList()
                : new ArrayList<>((Collection<?>) value);
        words.addAll(List.of(type, Integer.toString(elements.size())));
        return elements.stream().allMatch(element -> write(element, words, depth + 1));
    }

    private static boolean hasComparator(Object value) {
        return (value instanceof SortedMap<?, ?> map && map.comparator() != null)
                || (value instanceof SortedSet<?> set && set.comparator() != null);
    }

    private static String text(Object value) {
        if (value instanceof byte[] bytes) {
            return HexFormat.of().formatHex(bytes);
        } else if (value instanceof Date date) {
            return date.toInstant().toString();
        }
        return (value instanceof Path path ? path.toUri() : value).toString();
    }

    /** @param loader of the job's enums */
    Object make(ClassLoader loader) throws ClassNotFoundException {
        return read(words.iterator(), loader);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object read(Iterator<String> words, ClassLoader loader) throws ClassNotFoundException {
        String type = words.next();
        String text = words.next();
        if (type.equals(NULL)) {
            return null;
        } else if (PARSERS.containsKey(type)) {
            return PARSERS.get(type).apply(text);
        } else if (!COLLECTIONS.containsKey(type)) {
            return Enum.valueOf((Class) Class.forName(type, false, loader).asSubclass(Enum.class), text);
        }
        Object collection = COLLECTIONS.get(type).get();
        for (int left = Integer.parseInt(text); left > 0; left -= collection instanceof Map ? 2 : 1) {
            if (collection instanceof Map map) {
                map.put(read(words, loader), read(words, loader));
            } else {
                ((Collection) collection).add(read(words, loader));
            }
        }
        return collection;
    }
}
