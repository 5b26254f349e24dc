package io.rondo.engine.recorded.reject;

import java.util.Optional;
import java.util.function.BiConsumer;

/** A sink whose writers are {@link Judge}s, so that the rows which it would refuse can become rejects. */
public interface RefusingSink {
    /** @param column empty if the row as a whole is bad */
    record Refusal(String column, String reason) {}

    interface Judge {
        /** Why the target cannot hold a value of the row. Writes nothing. */
        Optional<Refusal> refusalOf(Object row);

        /**
         * Takes back the written rows that only the target could find bad. Called after the last row.
         *
         * @param refused gets the text of each
         */
        default void withdrawRefused(BiConsumer<String, Refusal> refused) throws Exception {}
    }
}
