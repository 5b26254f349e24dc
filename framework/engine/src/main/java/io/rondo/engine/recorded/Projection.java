package io.rondo.engine.recorded;

import io.rondo.engine.data.codec.ColumnFunction;
import java.util.List;

/**
 * A map between rows whose function is made when the plan is complete. Only then is it known whether another step takes
 * its rows, or whether it can {@linkplain ProjectionSteps merge} with the next.
 */
public interface Projection {
    /** Makes the class of its rows, which is costly. */
    Class<?> result();

    /** Whether the user's function, if it has one, can do without a row of that class. */
    boolean canMerge();

    /** Whether that function may have effects that change how its step is run. */
    boolean hasEffects();

    /** @param earlier the projections that it carries out first, in their order */
    ColumnFunction after(List<Projection> earlier);
}
