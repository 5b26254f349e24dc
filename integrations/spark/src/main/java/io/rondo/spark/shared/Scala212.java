package io.rondo.spark.shared;

import org.apache.spark.Dependency;
import org.apache.spark.Partition;
import scala.collection.Seq;

/**
 * Methods of Spark as they are with Scala 2.12, where they return another {@code Seq} than with 2.13. A class that
 * implements them with a list gets a bridge for each, and so overrides them in both.
 */
final class Scala212 {
    private Scala212() {}

    interface Rdd {
        Seq<Dependency<?>> getDependencies();

        Seq<String> getPreferredLocations(Partition partition);
    }

    interface Narrow {
        Seq<Object> getParents(int partition);
    }
}
