/** Makes a jar of a program that is given as source files or as a directory of classes. */
package io.rondo.cli.source;
