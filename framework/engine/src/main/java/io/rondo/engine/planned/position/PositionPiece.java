package io.rondo.engine.planned.position;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A part of a job's next position, which the job's first task writes. A master reads a job's file element by element,
 * and takes no large one.
 *
 * @param output the position's place among the submission's outputs, which is after those of the plan
 * @param previous the id of the position from which the job was planned
 */
@SuppressWarnings("ArrayRecordComponent")
public record PositionPiece(int output, String previous, byte[] bytes) {
    private static final int MAX_BYTES = 256 << 10;

    public static List<PositionPiece> of(int output, String previous, Position position) {
        byte[] bytes = PositionFormat.encode(position);
        List<PositionPiece> pieces = new ArrayList<>();
        for (int start = 0; start < bytes.length; start += MAX_BYTES) {
            int end = Math.min(start + MAX_BYTES, bytes.length);
            pieces.add(new PositionPiece(output, previous, Arrays.copyOfRange(bytes, start, end)));
        }
        return pieces;
    }
}
