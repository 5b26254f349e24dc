package io.rondo.testing.disk;

/** A file or a directory. */
sealed interface DiskNode permits FileNode, DirectoryNode {}
