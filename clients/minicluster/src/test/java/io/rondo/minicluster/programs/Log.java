package io.rondo.minicluster.programs;

/** A row whose class has the name of a logger's. */
record Log(String line, long time) {}
