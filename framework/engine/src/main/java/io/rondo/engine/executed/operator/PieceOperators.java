package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.RecordWriter;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.io.EncodedRows;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.pieces.FilePieces;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Writes a single file from all tasks. Each encodes its {@linkplain FilePieces piece}, and one task appends their bytes to the file in
 * the order of the tasks. The bytes wait as map outputs, so every kind of target commits one ordinary file.
 */
final class PieceOperators {
    private static final int BYTES = 0;
    private static final int NOTES = 1;
    private static final int CHUNK_BYTES = 256 << 10;

    private PieceOperators() {}

    static SinkOperator encode(OperatorContext context) throws IOException {
        Piece piece = new Piece(context);
        return new SinkOperator(piece.records, piece::end);
    }

    static BatchOperator encodeColumns(OperatorContext context) throws IOException {
        Piece piece = new Piece(context);
        Shape values = context.input().values();
        RowGetter getter = values.getter();
        BatchOperator singly = batch -> {
            getter.bind(batch.values(values));
            for (int i = 0; i < batch.count(); i++) {
                batch.enter(context.cursor()).row = batch.rows()[i];
                piece.records.emit(null, getter.get(batch.rows()[i]));
            }
        };
        BatchOperator writing = piece.writer instanceof BatchWriter
                ? SinkOperator.writingColumns(
                        context,
                        context.host()
                                .guard(piece.records, piece, context.step().types()),
                        singly)
                : singly;
        return new BatchOperator() {
            @Override
            public void accept(Batch batch) throws Exception {
                writing.accept(batch);
            }

            @Override
            public void finish() {
                piece.end();
            }
        };
    }

    /** Sends what its writer encodes. Each chunk stands for the rows that have come since the last one. */
    private static final class Piece implements OutputFile, BatchWriter {
        private final Emitter<Object, Object> out;
        private final ByteOutput chunk = new ByteOutput(0);
        private final ByteArrayOutputStream notes = new ByteArrayOutputStream();
        private final RecordWriter<Object, Object> writer;
        private final Emitter<Object, Object> records;
        private int rows;

        @SuppressWarnings("unchecked") // an output takes the records of its step
        Piece(OperatorContext context) throws IOException {
            out = context.objects();
            var output = context.plan()
                    .outputs()
                    .get(context.action(Action.Write.class).output());
            writer =
                    (RecordWriter<Object, Object>) output.pieces().orElseThrow().open(this, notes);
            records = context.host().guard(context.shuffle(), this::write);
        }

        private void write(Object key, Object value) {
            rows++;
            try {
                writer.write(key, value);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void write(Column[] components, int[] listed, int count) throws IOException {
            rows += count;
            ((BatchWriter) writer).write(components, listed, count);
        }

        @Override
        public int refusedRow() {
            return ((BatchWriter) writer).refusedRow();
        }

        void end() {
            try {
                writer.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            send(NOTES, notes.toByteArray(), 0, notes.size());
        }

        @Override
        public void write(byte[] source, int offset, int length) {
            send(BYTES, source, offset, length);
        }

        private void send(int bucket, byte[] source, int offset, int length) {
            for (int done = 0, count; done < length || rows > 0; done += count) {
                count = Math.min(CHUNK_BYTES, length - done);
                out.emit(bucket, Chunks.ofBytes(rows, source, offset + done, count, chunk));
                rows = 0;
            }
        }

        @Override
        public void close() {}
    }

    static ChunkReceiver join(OperatorContext context) throws Exception {
        Emitter<Object, Object> file =
                context.host().write(context.action(Action.Write.class).output());
        return new ChunkReceiver(context.batchHost()) {
            private boolean notes;

            @Override
            void begin(int bucket) {
                notes = bucket == NOTES;
            }

            @Override
            void add(ByteView chunk) {
                file.emit(null, new EncodedRows(Chunks.bytesOf(chunk), notes, Chunks.rowsOf(chunk)));
            }
        };
    }
}
