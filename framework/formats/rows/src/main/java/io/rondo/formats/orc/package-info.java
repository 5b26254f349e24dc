/** ORC as an input. The library is in an integration. */
package io.rondo.formats.orc;
