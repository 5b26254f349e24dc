package io.rondo.tests.tables;

import io.rondo.api.Counter;
import io.rondo.api.Dataset;

/** What the source code of a {@link RandomCall} becomes. */
public interface CompiledCall {
    /** @param second null if the call takes one dataset */
    Dataset<?, ?> apply(Dataset<?, ?> first, Dataset<?, ?> second, Counter seen);
}
