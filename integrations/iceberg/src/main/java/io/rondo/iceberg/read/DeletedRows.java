package io.rondo.iceberg.read;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.formats.parquet.ParquetInput;
import io.rondo.formats.parquet.Where;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.read.TableSplit.DeleteRange;
import io.rondo.iceberg.read.TableSplit.Piece;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.deletes.PositionDeleteIndex;

/** Collects the rows of a data file that its deletes name. */
final class DeletedRows {
    /** A row of a file of position deletes, which may concern many data files. */
    record Delete(String filePath, long pos) {}

    private final StorageIo files;
    private final Piece piece;
    private final BitSet rows = new BitSet();

    private DeletedRows(StorageIo files, Piece piece) {
        this.files = files;
        this.piece = piece;
    }

    static BitSet of(Piece piece, StorageIo files, EqualityDeletes equal) throws IOException {
        DeletedRows deleted = new DeletedRows(files, piece);
        for (DeleteRange range : piece.deletes()) {
            if (range.vector()) {
                deleted.addVector(range);
            } else if (range.equalOn().isEmpty()) {
                deleted.addPositions(range);
            }
        }
        equal.addTo(deleted.rows, piece);
        return deleted.rows;
    }

    private void add(long row) {
        if (row >= 0 && row < piece.fileRows()) {
            rows.set((int) row);
        }
    }

    private void addPositions(DeleteRange range) throws IOException {
        var format = new ParquetInput<>(Delete.class, Where.equalTo("filePath", piece.location()));
        FileSlice all = new FileSlice(range.location(), "", 0, range.length(), range.length(), List.of());
        try (RecordReader<Long, Delete> deletes = format.open(PieceReader.open(files, all), all)) {
            while (deletes.next()) {
                add(deletes.value().pos());
            }
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private void addVector(DeleteRange range) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(range.length())];
        try (InputFile file = files.open(range.location())) {
            file.willRead(List.of(new ByteRange(range.start(), range.start() + bytes.length)));
            for (int done = 0; done < bytes.length; ) {
                int count = file.read(range.start() + done, bytes, done, bytes.length - done);
                if (count < 0) {
                    throw damaged(range, "it was cut short");
                }
                done += count;
            }
        }
        try {
            PositionDeleteIndex.deserialize(
                            bytes,
                            FileMetadata.deleteFileBuilder(PartitionSpec.unpartitioned())
                                    .ofPositionDeletes()
                                    .withFormat(FileFormat.PUFFIN)
                                    .withPath(range.location())
                                    .withFileSizeInBytes(range.start() + range.length())
                                    .withReferencedDataFile(piece.location())
                                    .withContentOffset(range.start())
                                    .withContentSizeInBytes(range.length())
                                    .withRecordCount(range.rows())
                                    .build())
                    .forEach(this::add);
        } catch (RuntimeException e) {
            throw damaged(range, e.getMessage());
        }
    }

    private static UnreadableInput damaged(DeleteRange range, String why) {
        return new UnreadableInput("The deletion vector in " + range.location() + " is damaged: " + why + ".");
    }
}
