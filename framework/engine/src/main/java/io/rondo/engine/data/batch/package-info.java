/**
 * Rows as columns: what readers, steps and writers give each other in place of single records.
 *
 * <h2>Compact columns</h2>
 *
 * <p>The {@code Compact} form is chosen for each batch, not for a type, so no value is ever refused or rounded. A batch
 * simply holds objects if it contains a decimal of more than 16 digits, or a time with nanoseconds.
 *
 * <p>Some values are objects on purpose. Dates, and the strings of a small dictionary, are created once and shared by
 * all rows. Among keys, only the strings of a fold stay compact. They get the same hash as the corresponding
 * {@code String}, so that equal keys meet whichever form they arrive in. A sum adds compact decimals to its totals in
 * place ({@code DecimalSums}). If an aggregate's function only does decimal arithmetic, {@code FormulaTracer} turns it
 * into a {@code DecimalFormula}, which works on the unscaled values. A batch with a null, mixed scales or too many
 * digits goes to the function itself.
 *
 * <p>The texts of a larger dictionary stay bytes, with their codes beside them. Thanks to the codes, functions share
 * one string for each entry, and the Parquet writer looks each entry up only once. A fold finds a key of small
 * dictionaries by its codes, without a hash ({@code KeyGrid}).
 *
 * <p>Often a function only copies components into a new value or key. {@code CopiedComponents} finds those components,
 * and {@code PassingColumns} routes their columns around the function. The function is then called with records in
 * which those components are not filled in.
 */
package io.rondo.engine.data.batch;
