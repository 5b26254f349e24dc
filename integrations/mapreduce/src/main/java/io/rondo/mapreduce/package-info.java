/** Hadoop's input and output formats for Rondo programs. The packages below run Hadoop's own jobs. */
@IntegrationRoot(callers = {"program", "shuffle", "task"})
package io.rondo.mapreduce;

import io.rondo.base.integration.IntegrationRoot;
