/** Sums up the attempts of a job, and explains why it took as long as it did. Pure: no I/O, threads or clocks. */
package io.rondo.jobmaster.client.profile;
