/** Maps Java records to rows of named columns. It knows no file format, so connectors to databases can use it too. */
package io.rondo.formats.row;
