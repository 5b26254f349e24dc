/**
 * How far incremental inputs have been read, and the file that says so. Start with {@link
 * io.rondo.engine.planned.position.Position}.
 */
package io.rondo.engine.planned.position;
