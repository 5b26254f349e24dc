/** Workbooks as rows of texts. The library is in an integration. */
package io.rondo.formats.sheet;
