/** The command that runs a minicluster as a daemon. */
package io.rondo.minicluster.command;
