/**
 * Sets bad records aside. A task sends its rejects, and the numbers of lines and rows that it has read, to a shuffle
 * with one partition. The task that receives it numbers the lines, counts the rejects and checks the limit. It is a
 * task like any other, so retries count nothing twice, and the job is not decided before it has succeeded.
 */
package io.rondo.engine.recorded.reject;
