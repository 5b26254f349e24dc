package io.rondo.engine.executed.io;

import io.rondo.api.codec.ByteView;

/**
 * Some bytes of a {@linkplain io.rondo.plan.pieces.FilePieces piece} of a single file, or of its notes, on their way to the file.
 *
 * @param count the rows that count as written with them
 */
public record EncodedRows(ByteView bytes, boolean areNotes, int count) {}
