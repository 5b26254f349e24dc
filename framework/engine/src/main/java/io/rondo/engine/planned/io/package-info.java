/** The sources and sinks of a plan: their splits, their checks and their part in the commit. */
package io.rondo.engine.planned.io;
