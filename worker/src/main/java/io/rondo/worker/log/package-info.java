/** Catches what attempts print, bounds it, and sends it to the master. */
package io.rondo.worker.log;
