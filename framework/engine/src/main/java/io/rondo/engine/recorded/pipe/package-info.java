/** Runs the commands through which tasks pipe their records, and sees to it that no process of theirs is left. */
package io.rondo.engine.recorded.pipe;
