package io.rondo.engine.planned.physical;

import io.rondo.engine.data.loop.Shape;

/** How keys and values lie in the columns of a batch. */
public record Layout(Shape keys, Shape values) {
    public boolean isImmutable() {
        return keys.isImmutable() && values.isImmutable();
    }
}
