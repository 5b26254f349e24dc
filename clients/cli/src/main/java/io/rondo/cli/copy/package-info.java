/**
 * The program behind {@code bin/copy}, and the survey that tells it what to do.
 *
 * <p>{@code docs/reference/copy.md} has the command's rules.
 */
package io.rondo.cli.copy;
