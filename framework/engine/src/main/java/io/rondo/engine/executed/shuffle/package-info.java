/** Both ends of the shuffle: a task scatters its rows into partitions, and a later task reads one of them. */
package io.rondo.engine.executed.shuffle;
