/** Reads the bytecode of users' classes, and tells what the methods of a record do. */
package io.rondo.engine.data.bytecode;
