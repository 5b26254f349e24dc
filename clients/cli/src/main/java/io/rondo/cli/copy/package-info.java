/** The program behind {@code bin/copy}, and the survey that tells it what to do. */
package io.rondo.cli.copy;
