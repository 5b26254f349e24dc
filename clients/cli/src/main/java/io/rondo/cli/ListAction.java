package io.rondo.cli;

import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.JobFilter;
import org.apache.commons.cli.CommandLine;

/** {@code bin/jobs list}: a page of the jobs that match the options. */
record ListAction(int limit, String before, JobFilter filter) {
    static final int DEFAULT_LIMIT = 50;
    static final int MAX_LIMIT = 10_000;

    static ListAction of(CommandLine line, int limit) {
        return new ListAction(
                limit,
                line.getOptionValue("before", ""),
                JobFilter.of(
                        line.getOptionValue("user", ""),
                        line.getOptionValue("state", ""),
                        line.getOptionValue("name", "")));
    }

    JobList find(JobClient jobs) {
        return jobs.jobs(limit, before, filter);
    }
}
