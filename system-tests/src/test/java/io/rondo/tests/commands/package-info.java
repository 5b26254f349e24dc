/** Tests of what all commands in {@code bin/} promise to scripts. */
package io.rondo.tests.commands;
