package io.rondo.web.pages;

import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.jobmaster.client.JobClient;

/** The clients through which one visitor sees the cluster. The daemons check that person's rights, not the pages. */
public record ClusterClients(FileStore store, JobClient jobs, NamespaceClient namespace) {}
