/** What the formats share: files as streams, errors that name their place, and outputs that follow a record's class. */
package io.rondo.formats.file;
