package io.rondo.engine.recorded.reject;

import java.util.Optional;

/** A sink whose writers are {@link Judge}s, so that the rows which it would refuse can become rejects. */
public interface RefusingSink {
    /** @param column empty if the row as a whole is bad */
    record Refusal(String column, String reason) {}

    interface Judge {
        /** Why the target cannot hold a value of the row. Writes nothing. */
        Optional<Refusal> refusalOf(Object row);
    }
}
