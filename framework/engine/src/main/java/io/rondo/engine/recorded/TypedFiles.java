package io.rondo.engine.recorded;

import io.rondo.api.Input;

/** Files that an earlier job has written, so that the type arguments of their records are known too. */
public interface TypedFiles {
    Input<?, ?> files();

    RecordTypes types();
}
