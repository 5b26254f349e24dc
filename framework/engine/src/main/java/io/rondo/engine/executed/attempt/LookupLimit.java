package io.rondo.engine.executed.attempt;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.shuffle.LookupTable;
import java.util.List;

/** The memory that a lookup may take, and the refusal of one that needs more. */
final class LookupLimit {
    private LookupLimit() {}

    /** Three quarters of the heap. The rest is what the engine and a young generation need at least. */
    static long bytes() {
        return Runtime.getRuntime().maxMemory() / 4 * 3;
    }

    /** Names the lookup by the stages that make it, since a task's own plan has no source lines. */
    static RondoException refusal(List<String> stages, String memoryAdvice, Throwable cause) {
        String origin = String.join(" and ", stages);
        return new RondoException(
                ErrorKind.RESOURCE,
                ErrorCode.LOOKUP_TOO_LARGE.text(),
                "The lookup from stage " + origin + " is too large: a task holds all of it in memory, and has at most "
                        + (Math.min(bytes(), LookupTable.MAX_BYTES) >> 20)
                        + " MiB for it. Use a join in its place"
                        + (bytes() < LookupTable.MAX_BYTES ? ", or " + memoryAdvice + "." : "."),
                cause);
    }
}
