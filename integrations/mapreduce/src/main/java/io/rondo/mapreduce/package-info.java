/**
 * Hadoop's input and output formats for Rondo programs. The packages below run Hadoop's own jobs.
 *
 * <p>{@code docs/reference/hadoop-jobs.md} describes how those jobs run.
 */
@IntegrationRoot(callers = {"program", "shuffle", "task"})
package io.rondo.mapreduce;

import io.rondo.base.integration.IntegrationRoot;
