/**
 * Values and maps whose changes can be undone by {@link io.rondo.base.undo.UndoLog}. The states of both leaders
 * consist of them, so that a record that fails halfway changes nothing.
 */
package io.rondo.base.undo;
