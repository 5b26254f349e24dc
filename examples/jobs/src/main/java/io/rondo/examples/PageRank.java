package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Text;
import io.rondo.client.Jobs;
import io.rondo.client.Stored;
import io.rondo.client.Workflow;
import java.util.ArrayList;
import java.util.List;

/**
 * Ranks the pages of an {@link EdgeList}, for a given number of iterations or until no rank moves by more than 0.001.
 * Ranks begin at 1. A page gets 0.15, and 0.85 of what it receives; each page gives equal shares of its rank to its
 * links. A repeated link counts each time, and a page without links gives nothing.
 */
public final class PageRank implements Workflow {
    private static final double DAMPING = 0.85;
    private static final double TOLERANCE = 0.001;

    record Page(List<String> links, double rank) {}

    @Override
    public void run(Jobs jobs, Args args) throws Exception {
        WorkflowArguments.requireAtMost(3, args);
        boolean fixed = args.size() == 3;
        int iterations = fixed ? WorkflowArguments.positive(args, 2) : Integer.MAX_VALUE;
        jobs.checkOutput(args.get(1));

        Stored<String, List<String>> links =
                jobs.store(plan -> EdgeList.read(plan, args.get(0)).byKey().mapGroups(PageRank::list));
        Stored<String, Double> ranks = jobs.store(plan -> step(plan.read(links).map(all -> new Page(all, 1))));
        boolean moving = true;
        for (int done = 1; done < iterations && moving; done++) {
            var before = ranks;
            ranks = jobs.store(plan -> {
                var next = step(plan.read(links).join(plan.read(before), Page::new));
                return fixed ? next : compared(next, plan.read(before), plan.counter("pagerank", "moved"));
            });
            before.discard();
            moving = fixed || ranks.job().counter("pagerank", "moved") > 0;
        }
        var last = ranks;
        jobs.run(plan -> plan.read(last).write(Text.table(args.get(1))));
    }

    private static List<String> list(Iterable<String> links) {
        List<String> all = new ArrayList<>();
        links.forEach(all::add);
        return all;
    }

    private static Dataset<String, Double> step(Dataset<String, Page> pages) {
        return pages.map(PageRank::share, String.class, Double.class)
                .fold(Double::sum)
                .map(received -> 1 - DAMPING + DAMPING * received);
    }

    private static void share(String name, Page page, Emitter<String, Double> out) {
        out.emit(name, 0.0); // a page to which nobody links has a rank too
        double share = page.rank() / page.links().size();
        for (String link : page.links()) {
            out.emit(link, share);
        }
    }

    private static Dataset<String, Double> compared(
            Dataset<String, Double> next, Dataset<String, Double> before, Counter moved) {
        return next.join(before, (rank, earlier) -> {
            moved.add(Math.abs(rank - earlier) > TOLERANCE ? 1 : 0);
            return rank;
        });
    }
}
