package io.rondo.tests.spark;

import io.rondo.api.Args;
import io.rondo.client.Jobs;
import io.rondo.client.Workflow;
import io.rondo.examples.tpch.Tpch;
import io.rondo.testing.tpch.TpchAnswers;

/** Answers the queries of TPC-H in one application, from the directory {@code tables} into {@code q1} and so on. */
final class AllQueries implements Workflow {
    @Override
    public void run(Jobs jobs, Args args) throws Exception {
        for (int query = 1; query <= TpchAnswers.QUERIES; query++) {
            jobs.run(Tpch.class, String.valueOf(query), "tables", "q" + query);
        }
    }
}
