package io.rondo.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.apache.spark.api.java.JavaRDD;
import scala.Tuple2;

/** Runs a job of the benchmarks' class OwnCode on RDDs, in local mode. */
final class SparkOwnCode {
    // The driver sets them before any task runs in its process.
    private static BiConsumer<String, BiConsumer<String, String>> map;
    private static BiFunction<String, Iterable<String>, String> reduce;

    private SparkOwnCode() {}

    static JavaRDD<String> run(String job, JavaRDD<String> lines, int reducers) {
        map = function("map", job);
        reduce = function("reduce", job);
        return lines.flatMapToPair(line -> {
                    List<Tuple2<String, String>> pairs = new ArrayList<>();
                    map.accept(line, (key, value) -> pairs.add(new Tuple2<>(key, value)));
                    return pairs.iterator();
                })
                .groupByKey(reducers)
                .map(group -> group._1 + "\t" + reduce.apply(group._1, group._2));
    }

    /** The job's classes are on the class path only when it runs. */
    @SuppressWarnings("unchecked")
    private static <F> F function(String method, String job) {
        try {
            return (F) Class.forName("io.rondo.benchmarks.owncode.OwnCode")
                    .getMethod(method, String.class)
                    .invoke(null, job);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
