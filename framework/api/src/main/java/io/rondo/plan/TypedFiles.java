package io.rondo.plan;

import io.rondo.api.Input;

/** A source of files that knows more of its types than their classes, since a job has written them. */
public interface TypedFiles {
    Input<?, ?> files();

    RecordTypes types();
}
