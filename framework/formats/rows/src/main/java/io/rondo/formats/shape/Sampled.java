package io.rondo.formats.shape;

/** Marks rows that stand for all columns of an input, of which only a sample was seen. A reader must drop no other column. */
public interface Sampled {}
