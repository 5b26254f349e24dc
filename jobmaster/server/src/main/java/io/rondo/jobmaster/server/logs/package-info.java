/** Keeps what attempts print in the store, in two files for each job, and reads it for clients. */
package io.rondo.jobmaster.server.logs;
