package io.rondo.spark.shared;

import java.util.Iterator;
import java.util.List;
import scala.collection.AbstractIterator;
import scala.collection.immutable.$colon$colon;
import scala.collection.immutable.Nil$;

/** Converts between Java's collections and Scala's, by the few classes that are the same in Scala 2.12 and 2.13. */
final class ScalaViews {
    private ScalaViews() {}

    @SuppressWarnings("unchecked") // the empty list is one of any type
    static <T> scala.collection.immutable.List<T> list(List<? extends T> elements) {
        var list = (scala.collection.immutable.List<T>) (Object) Nil$.MODULE$;
        for (int i = elements.size() - 1; i >= 0; i--) {
            list = new $colon$colon<>(elements.get(i), list);
        }
        return list;
    }

    static <T> scala.collection.Iterator<T> forScala(Iterator<T> elements) {
        return new AbstractIterator<>() {
            @Override
            public boolean hasNext() {
                return elements.hasNext();
            }

            @Override
            public T next() {
                return elements.next();
            }
        };
    }

    static <T> Iterator<T> forJava(scala.collection.Iterator<T> elements) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return elements.hasNext();
            }

            @Override
            public T next() {
                return elements.next();
            }
        };
    }
}
