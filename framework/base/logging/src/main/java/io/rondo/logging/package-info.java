/** The SLF4J provider of Rondo's processes. An application with a provider of its own excludes this module. */
package io.rondo.logging;
