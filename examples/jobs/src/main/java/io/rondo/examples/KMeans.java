package io.rondo.examples;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.mean;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.client.Jobs;
import io.rondo.client.Stored;
import io.rondo.client.Workflow;
import io.rondo.formats.Csv;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Groups the points of a CSV file with the columns x and y around at most k centres, by Lloyd's algorithm. It begins
 * with k different points, and ends when no centre moves, or after 100 rounds. A centre that loses all its points is
 * dropped. The centres live on the client and travel with each job.
 */
public final class KMeans implements Workflow {
    private static final int MAX_ROUNDS = 100;

    /** A share of a centre's coordinates; it hides the rounding of sums. */
    private static final double TOLERANCE = 1e-12;

    record Point(double x, double y) {
        double distance(Point other) {
            return Math.sqrt((x - other.x) * (x - other.x) + (y - other.y) * (y - other.y));
        }

        Point nearest(List<Point> centres) {
            return Collections.min(centres, Comparator.comparingDouble(this::distance));
        }

        /** Orders points as if at random, but the same in each run. */
        long lot() {
            return new SplittableRandom(31L * Double.hashCode(x) + Double.hashCode(y)).nextLong();
        }
    }

    record Cluster(double x, double y, long points) {}

    record Move(Point from, Point to) {
        boolean matters() {
            return from.distance(to) > TOLERANCE * Math.hypot(from.x(), from.y());
        }
    }

    @Override
    public void run(Jobs jobs, Args args) throws Exception {
        WorkflowArguments.requireAtMost(3, args);
        int k = WorkflowArguments.positive(args, 2);
        jobs.checkOutput(args.get(1));

        Stored<Long, Point> points = jobs.store(plan -> plan.read(Csv.rows(args.get(0), Point.class)));
        List<Point> centres = jobs.collect(plan -> plan.read(points).distinct().top(k, Point::lot));
        boolean moving = true;
        for (int round = 1; round < MAX_ROUNDS && moving; round++) {
            var before = centres;
            List<Move> moves = jobs.collect(plan -> clusters(plan.read(points), before)
                    .mapWithKey((centre, cluster) -> new Move(centre, new Point(cluster.x(), cluster.y()))));
            centres = moves.stream().map(Move::to).toList();
            moving = moves.stream().anyMatch(Move::matters);
        }
        var last = centres;
        jobs.run(plan -> clusters(plan.read(points), last).write(Csv.rows(args.get(1))));
    }

    private static Dataset<Point, Cluster> clusters(Dataset<Long, Point> points, List<Point> centres) {
        return points.groupBy(point -> point.nearest(centres))
                .aggregate(mean(Point::x), mean(Point::y), count(), Cluster::new);
    }
}
