/** JSON of any shape as Java's maps, lists and scalars. It knows nothing of rows, whose types use it. */
package io.rondo.formats.json.free;
