/** Describes the columns of a file for which there is no record class yet. */
package io.rondo.formats.shape;
