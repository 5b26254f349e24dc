package io.rondo.api;

/**
 * A step of {@link Dataset}. It is declared apart since Scala, where both forms of {@code write} fit, then prefers that of
 * the subtype and reports no ambiguity.
 */
@DoNotImplement
public interface RowWriting<K, V> {
    /**
     * Writes rows that are records, beans or Kotlin data classes, in a format such as {@code Csv.rows(path)}.
     *
     * @param components those by whose values the rows go to directories, as in {@code country=NL}; usually none
     * @throws IllegalPlan if the values are no such rows, or lack one of the components
     */
    Dataset<K, V> write(Output<? super K, Record> rows, String... components);
}
