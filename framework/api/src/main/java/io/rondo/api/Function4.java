package io.rondo.api;

import java.io.Serializable;

/** A function of four arguments; see {@link Function1}. */
@FunctionalInterface
public interface Function4<A, B, C, D, R> extends Serializable {
    R apply(A a, B b, C c, D d) throws Exception;
}
