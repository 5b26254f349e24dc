/** Makes the values of columns from the bytes of their text, with no String in between. */
package io.rondo.formats.text;
