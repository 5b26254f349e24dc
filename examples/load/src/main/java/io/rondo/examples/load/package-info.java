/** The job that runs every day. {@code docs/guide/daily-load.md} takes a reader through it. */
package io.rondo.examples.load;
