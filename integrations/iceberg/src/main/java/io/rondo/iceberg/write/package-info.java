/** Writes a job's rows as files that no snapshot names yet, and commits them by the job's decision. */
package io.rondo.iceberg.write;
