package io.rondo.api;

import java.io.Serializable;

/**
 * A function of a step. It is called on the task's thread; an exception fails the attempt.
 *
 * <p>Functions are never serialized, so a lambda may capture anything. The interface is Serializable only because Java
 * then keeps the class of a lambda's result. Java does not keep type arguments: lists, pairs and records do
 * without, but if the result is a {@code Set<String>} and passes through a shuffle, write a method that declares this type, and give a reference to it.
 */
@FunctionalInterface
public interface Function1<A, R> extends Serializable {
    R apply(A a) throws Exception;
}
