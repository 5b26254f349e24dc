/** Reads splits, writes outputs and calls committers, in the same way for every engine. */
package io.rondo.plan.io;
