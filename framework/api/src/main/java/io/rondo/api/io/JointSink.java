package io.rondo.api.io;

import java.util.List;

/** A sink that shares one committer with others of its job, as tables of one database share a transaction. */
public interface JointSink<K, V> extends Sink<K, V> {
    /** Sinks of one class and equal groups share a committer. The group is only compared, and never shown or stored. */
    Object group();

    /**
     * Makes the committer of a group, as {@link Sink#committer} does for one sink. {@link Committer#prepare} gets what
     * the writers of all its sinks have returned.
     *
     * @param sinks those of the group in the order of the program; this is the first
     */
    Committer committer(List<? extends JointSink<?, ?>> sinks, String job, long call) throws Exception;

    @Override
    default Committer committer(String job, long call) throws Exception {
        return committer(List.of(this), job, call);
    }
}
