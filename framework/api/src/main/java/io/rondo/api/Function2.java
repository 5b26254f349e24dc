package io.rondo.api;

import java.io.Serializable;

/** A function of two arguments; see {@link Function1}. */
@FunctionalInterface
public interface Function2<A, B, R> extends Serializable {
    R apply(A a, B b) throws Exception;
}
