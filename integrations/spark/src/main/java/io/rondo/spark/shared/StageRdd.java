package io.rondo.spark.shared;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.IntStream;
import org.apache.spark.Dependency;
import org.apache.spark.HashPartitioner;
import org.apache.spark.NarrowDependency;
import org.apache.spark.Partition;
import org.apache.spark.SparkContext;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.rdd.RDD;
import scala.Tuple2;
import scala.reflect.ClassTag$;

/** A stage as an RDD: a partition is a task, and its elements are the blocks of the task's map output. */
public final class StageRdd extends RDD<Tuple2<Integer, byte[]>> implements Scala212.Rdd {
    private static final long serialVersionUID = 1L;

    private final StageWork work;
    private final Map<Integer, Exchange> inputs;
    private final transient List<List<String>> hosts;

    /**
     * @param hosts for each task, those that have its input
     * @param inputs by the numbers of the stages
     */
    public StageRdd(SparkContext spark, StageWork work, List<List<String>> hosts, Map<Integer, Exchange> inputs) {
        // Both versions of Scala have only this constructor. getDependencies replaces the parent.
        super(spark.emptyRDD(ClassTag$.MODULE$.Any()), ClassTag$.MODULE$.apply(Tuple2.class));
        this.work = work;
        this.hosts = hosts;
        this.inputs = inputs;
    }

    /**
     * The map outputs of a stage behind one shuffle of Spark, with a partition for each segment. It holds all shuffles
     * that the stage sends, so the stage runs once however many stages read it.
     */
    public static final class Exchange extends NarrowDependency<Tuple2<Integer, byte[]>> implements Scala212.Narrow {
        private static final long serialVersionUID = 1L;

        public Exchange(StageRdd stage, int segments) {
            super(JavaPairRDD.fromJavaRDD(stage.toJavaRDD())
                    .partitionBy(new HashPartitioner(segments))
                    .rdd());
        }

        /** A task asks for its segments as it runs. Spark would use the answer only to place it. */
        @Override
        public scala.collection.immutable.List<Object> getParents(int task) {
            return ScalaViews.list(List.of());
        }

        /** Spark needs only the index of a partition, and a list of all would be sent with each task. */
        private Iterator<Tuple2<Integer, byte[]>> read(int segment, TaskContext context) {
            return ScalaViews.forJava(rdd().iterator(new Task(segment), context));
        }
    }

    private record Task(int index) implements Partition {}

    /** The runner is loaded with the first task of a process. */
    private static final class Loaded {
        static final StageRunner RUNNER = ServiceLoader.load(StageRunner.class, EngineLoader.INSTANCE)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Partition[] getPartitions() {
        return IntStream.range(0, hosts.size()).mapToObj(Task::new).toArray(Partition[]::new);
    }

    @Override
    public scala.collection.immutable.List<Dependency<?>> getDependencies() {
        return ScalaViews.list(List.copyOf(inputs.values()));
    }

    @Override
    public scala.collection.immutable.List<String> getPreferredLocations(Partition task) {
        return ScalaViews.list(hosts.get(task.index()));
    }

    @Override
    public scala.collection.Iterator<Tuple2<Integer, byte[]>> compute(Partition task, TaskContext context) {
        StageRunner.Inputs earlier =
                (stage, segment) -> Optional.ofNullable(inputs.get(stage)).map(input -> input.read(segment, context));
        return ScalaViews.forScala(Loaded.RUNNER.run(work, task.index(), earlier, context));
    }
}
