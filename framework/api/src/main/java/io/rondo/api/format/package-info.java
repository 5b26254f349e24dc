/**
 * The built-in formats under their earlier names. All are deprecated: the inputs and outputs of
 * {@link io.rondo.api.Text}, {@link io.rondo.api.KeyValue} and {@link io.rondo.api.Records} have a {@code format()}.
 */
package io.rondo.api.format;
