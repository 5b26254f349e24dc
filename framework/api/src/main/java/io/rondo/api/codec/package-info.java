/**
 * Lets programs control how keys and values are encoded: their order with {@link io.rondo.api.codec.Descending}, and
 * bytes without objects with {@link io.rondo.api.codec.ByteView}.
 *
 * <p>Codecs and formats both use these types, so in {@code io.rondo.api} they would form a package cycle.
 *
 * <p>{@code docs/reference/types.md} lists the types that need no codec. Their rarer rules follow here.
 *
 * <h2>Classes that Kryo serializes</h2>
 *
 * <p>The fields of such a class may hold the JDK's usual collections and summary statistics, {@code UUID}, {@code URI}
 * and your other classes, including subclasses. A {@code PriorityQueue} keeps its comparator if that is
 * {@code Comparator.reverseOrder()}, {@code String.CASE_INSENSITIVE_ORDER}, or a static class or an enum of yours. A
 * comparator that is a lambda, or comes from {@code Comparator.comparing}, fails the job.
 *
 * <p>A subclass of a collection keeps its contents and its own fields. If it has a transient field and overrides
 * {@code add} or {@code put}, that method is called for each element first, so that an index in the field is rebuilt.
 *
 * <h2>Dates and strings</h2>
 *
 * <p>A value that is declared as {@code Date} keeps its exact time: a {@code java.sql.Timestamp} that is finer than a
 * millisecond stays a {@code Timestamp}. Any other subclass or timestamp becomes a plain {@code Date}, with a notice.
 *
 * <p>Half of a surrogate pair, as {@code substring} can leave it, survives a shuffle. The halves from U+DC80 to U+DCFF
 * also stand for the bytes of invalid UTF-8, so a run of them that spells a character in UTF-8 comes back as that
 * character.
 *
 * <h2>Lists and pairs as keys</h2>
 *
 * <p>Java does not keep the type arguments of a lambda's result, so Rondo stores each element together with its class.
 * That has these consequences:
 *
 * <ul>
 *   <li>As with {@code equals}, {@code List.of(1)} differs from {@code List.of(1L)}. Elements of different classes sort
 *       by class, not by value.
 *   <li>Both sides of a join must build their keys in the same way.
 *   <li>An element that cannot be a key fails the job only when a task meets it. To have the type checked before the
 *       job runs, use a method that declares the full type, and pass it as {@code MyClass::myMethod}.
 *   <li>A {@code Set}, a {@code Map} or an {@code Optional} can be a key only if it comes from such a method, or is
 *       wrapped in a record.
 * </ul>
 *
 * <h2>Beans</h2>
 *
 * <p>Beans from files and Iceberg tables are processed in batches, like records, under two conditions. Their accessors
 * must only get and set, and their constructor must assign only constants and empty collections. Beans stay in batches
 * for as long as filters, key functions, maps, joins and aggregates only read them. The first step that changes, keeps
 * or shuffles a bean gets an object of its own, and the bean remains an object from there on.
 *
 * <p>A row is written with the columns of its declared class. An instance of a subclass with further fields fails the
 * job, even if it is nested in a row.
 *
 * <p>A {@code Date} is stored as an {@code Instant}. A {@code Date} property does not accept a value that is finer than
 * a millisecond.
 *
 * <h2>Records with code in a constructor or accessor</h2>
 *
 * <p>If a record's constructor changes its arguments, rebuilding the record changes them again, which Rondo undoes. This
 * needs the JDK's module {@code jdk.unsupported}, and without the module such a job fails.
 *
 * <p>If the constructor and the accessor both change a component, and the two changes do not cancel out, the job fails
 * when the record is moved.
 *
 * <p>If the class file has changed since the class was loaded, all components are read through their accessors.
 *
 * <h2>Sets and maps</h2>
 *
 * <p>Shuffling an identity map fails the job. A collection class with rules of its own, such as an LRU cache, fails the
 * job even when it is only copied within a task.
 */
package io.rondo.api.codec;
