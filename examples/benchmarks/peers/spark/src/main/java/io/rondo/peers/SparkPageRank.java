package io.rondo.peers;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.spark.HashPartitioner;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.storage.StorageLevel;
import scala.Tuple2;

/**
 * The example {@code pagerank} for Spark. The links are partitioned once and kept. The ranks have the same partitioner,
 * so the join moves nothing, and an iteration has one shuffle, whose shares are summed before they travel.
 */
final class SparkPageRank {
    private static final double DAMPING = 0.85;
    /** Spark's tuning guide advises several tasks a core, so that the table of a join fits into memory. */
    private static final int TASKS_PER_CORE = 4;

    private SparkPageRank() {}

    /** Returns lines {@code page TAB rank}. */
    static JavaRDD<String> ranks(JavaPairRDD<String, String> edges, int iterations, int cores) {
        HashPartitioner byPage = new HashPartitioner(cores * TASKS_PER_CORE);
        JavaPairRDD<String, String[]> links =
                edges.groupByKey(byPage).mapValues(SparkPageRank::array).persist(StorageLevel.MEMORY_AND_DISK());
        JavaPairRDD<String, Double> ranks = step(links.mapValues(all -> new Tuple2<>(all, 1.0)), byPage);
        for (int done = 1; done < iterations; done++) {
            ranks = step(links.join(ranks, byPage), byPage);
        }
        return ranks.map(page -> page._1 + "\t" + page._2);
    }

    private static String[] array(Iterable<String> links) {
        List<String> all = new ArrayList<>();
        links.forEach(all::add);
        return all.toArray(new String[0]);
    }

    private static JavaPairRDD<String, Double> step(
            JavaPairRDD<String, Tuple2<String[], Double>> pages, HashPartitioner byPage) {
        return pages.flatMapToPair(page -> shares(page._1, page._2._1, page._2._2))
                .reduceByKey(byPage, Double::sum)
                .mapValues(received -> 1 - DAMPING + DAMPING * received);
    }

    private static Iterator<Tuple2<String, Double>> shares(String page, String[] links, double rank) {
        List<Tuple2<String, Double>> shares = new ArrayList<>(links.length + 1);
        shares.add(new Tuple2<>(page, 0.0)); // a page to which nobody links has a rank too
        Double share = rank / links.length;
        for (String link : links) {
            shares.add(new Tuple2<>(link, share));
        }
        return shares.iterator();
    }
}
