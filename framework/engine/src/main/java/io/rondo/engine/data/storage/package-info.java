/** Interfaces to file systems, one for each URI scheme: listing, reading, writing and renaming files. */
package io.rondo.engine.data.storage;
