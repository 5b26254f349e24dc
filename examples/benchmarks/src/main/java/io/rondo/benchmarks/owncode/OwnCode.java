package io.rondo.benchmarks.owncode;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.Text;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.StreamSupport;

/** {@code JOB INPUT OUTPUT}: runs one of the jobs on lines of text. Their keys and values are strings, which all peers can shuffle. */
public final class OwnCode implements Program {
    @Override
    public void define(Plan plan, Args args) {
        plan.read(Text.lines(args.get(1)))
                .map(mapperOf(args.get(0)))
                .reduce(reducerOf(args.get(0)))
                .write(Text.table(args.get(2)));
    }

    private static Mapper<Long, String, String, String> mapperOf(String job) {
        return switch (job) {
            case "simhash" -> new SimHash();
            case "trigrams" -> new Trigrams();
            default -> throw new IllegalArgumentException("There is no job " + job + ".");
        };
    }

    private static Reducer<String, String, String, String> reducerOf(String job) {
        return job.equals("simhash") ? new NearPairs() : new DistinctWords();
    }

    /** A job's mapper in types of the JDK, since the peers are built without Rondo. */
    public static BiConsumer<String, BiConsumer<String, String>> map(String job) {
        Mapper<Long, String, String, String> mapper = mapperOf(job);
        return (line, out) -> {
            try {
                mapper.map(0L, line, out::accept);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        };
    }

    /** The same for its reducer, which gives one value for each key. */
    public static BiFunction<String, Iterable<String>, String> reduce(String job) {
        Reducer<String, String, String, String> reducer = reducerOf(job);
        return (key, values) -> {
            String[] result = new String[1];
            try {
                reducer.reduce(key, values, (same, value) -> result[0] = value);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
            return result[0];
        };
    }

    /** Charikar's fingerprint of a line's substrings, under its first twelve bits. Similar lines differ in few bits. */
    static final class SimHash implements Mapper<Long, String, String, String> {
        @Override
        public void map(Long offset, String line, Emitter<String, String> out) {
            int[] votes = new int[Long.SIZE];
            for (int start = 0; start < line.length(); start++) {
                long hash = 0;
                for (int end = start; end < Math.min(line.length(), start + 8); end++) {
                    hash = Long.rotateLeft((hash + line.charAt(end)) * 0x9E3779B97F4A7C15L, 31);
                    for (int bit = 0; bit < votes.length; bit++) {
                        votes[bit] += 2 * (int) (hash >>> bit & 1) - 1;
                    }
                }
            }
            long print = 0;
            for (int vote : votes) {
                print = print << 1 | (vote > 0 ? 1 : 0);
            }
            out.emit(Long.toString(print >>> 52), Long.toString(print));
        }
    }

    /** Counts the pairs of distinct fingerprints that differ in at most eight bits. */
    static final class NearPairs implements Reducer<String, String, String, String> {
        @Override
        public void reduce(String bucket, Iterable<String> texts, Emitter<String, String> out) {
            long[] prints = StreamSupport.stream(texts.spliterator(), false)
                    .mapToLong(Long::parseLong)
                    .distinct()
                    .toArray();
            long near = 0;
            for (int i = 0; i < prints.length; i++) {
                for (int j = 0; j < i; j++) {
                    near += Long.bitCount(prints[i] ^ prints[j]) <= 8 ? 1 : 0;
                }
            }
            out.emit(bucket, Long.toString(near));
        }
    }

    /** Emits each word under each run of three of its letters, as an index for substring searches needs it. */
    static final class Trigrams implements Mapper<Long, String, String, String> {
        @Override
        public void map(Long offset, String line, Emitter<String, String> out) {
            for (String word : line.strip().split(" ", -1)) {
                for (int start = 0; start + 3 <= word.length(); start++) {
                    out.emit(word.substring(start, start + 3), word);
                }
            }
        }
    }

    static final class DistinctWords implements Reducer<String, String, String, String> {
        @Override
        public void reduce(String trigram, Iterable<String> words, Emitter<String, String> out) {
            Set<String> distinct = new HashSet<>();
            words.forEach(distinct::add);
            out.emit(trigram, Integer.toString(distinct.size()));
        }
    }
}
