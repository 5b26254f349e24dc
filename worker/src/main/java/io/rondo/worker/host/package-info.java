/**
 * Runs attempts of users' code in this process or in child processes. Start with {@link
 * io.rondo.worker.host.TaskRunner}.
 *
 * <h2>Jobs that get a process to themselves</h2>
 *
 * <ul>
 *   <li>The job's code uses a library that Rondo supplies. Such libraries keep classes and settings in static fields.
 *   <li>Its code sets a system property, or calls {@code System.getProperties}. The JDK reads many properties only
 *       once.
 *   <li>It is a Hadoop job whose {@code maxattempts} is 1. No retry could follow in a fresh process.
 *   <li>It has no jar. Its classes would keep their static fields.
 * </ul>
 *
 * <p>Rondo's own formats and connectors, SLF4J, Commons Logging and Kryo do not count as such libraries. The client
 * finds the first two cases in the 256 classes nearest to the program. If it misses a use, that job may get a warm
 * process, but no later job gets the same one.
 *
 * <p>A Hadoop job shares Hadoop's classes, and so follows only a job with the same jars. Its tasks get their own copies
 * of other libraries, and Hadoop's cached file systems are closed between jobs.
 *
 * <h2>Traces that end a process</h2>
 *
 * <ul>
 *   <li>The use of a supplied library that the client has missed.
 *   <li>A running thread or process, such as an executor that was not shut down.
 *   <li>An open file or socket, such as a connection in a static field, or the pooled connections to HDFS. The
 *       connections to buckets are closed between jobs.
 *   <li>A changed system property or default of the JVM, such as the time zone, the locale, {@code System.out}, a
 *       logger's level, an {@code Authenticator} or an MBean.
 *   <li>The use of a class whose defaults cannot be checked, such as {@code SSLContext}, {@code HttpsURLConnection} or
 *       {@code Security}.
 *   <li>Credentials, default resources, file systems or codecs that the job has registered with Hadoop's classes.
 *   <li>Memory that cannot be collected, if it is more than an eighth of the heap.
 * </ul>
 */
package io.rondo.worker.host;
