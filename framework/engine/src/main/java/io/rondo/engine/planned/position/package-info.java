/**
 * How far incremental inputs have been read, and the file that says so. Start with {@link
 * io.rondo.engine.planned.position.Position}.
 *
 * <p>{@code PositionFormat} describes version 1 of the file {@code _position}. Its first line has the time of the run,
 * and the name, state and written columns of each target table. For each appended output, it has {@code rows in NAME},
 * and {@code expected} or {@code drained}. A directory's absences are the commits that have found it empty, and a
 * file's stamp is its time or checksum.
 */
package io.rondo.engine.planned.position;
