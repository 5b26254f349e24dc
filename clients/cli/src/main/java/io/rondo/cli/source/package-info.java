/**
 * Makes a jar of a program that is given as source files or as a directory of classes.
 *
 * <p>Sources are compiled again only when they, a library, Rondo or the JDK have changed. If a library's manifest has a
 * {@code Class-Path}, they are compiled every time.
 */
package io.rondo.cli.source;
