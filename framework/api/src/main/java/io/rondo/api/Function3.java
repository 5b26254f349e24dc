package io.rondo.api;

import java.io.Serializable;

/** A function of three arguments; see {@link Function1}. */
@FunctionalInterface
public interface Function3<A, B, C, R> extends Serializable {
    R apply(A a, B b, C c) throws Exception;
}
