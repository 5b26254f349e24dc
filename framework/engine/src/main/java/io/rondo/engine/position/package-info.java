/**
 * How far incremental inputs have been read, and the file that says so. Start with {@link
 * io.rondo.engine.position.Position}.
 */
package io.rondo.engine.position;
