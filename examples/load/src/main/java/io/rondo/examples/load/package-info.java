/** The job that runs every day. {@code docs/daily-load.md} takes a reader through it. */
package io.rondo.examples.load;
