package io.rondo.jdbc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Names the transaction of one call of {@code prepare}.
 *
 * @param marker the id of the job's {@link Marker}
 */
record Branch(String marker, long call) implements Xid {
    /** "Rond" in ASCII. */
    private static final int FORMAT = 0x526f6e64;

    /** The prepared transactions of a job. */
    static List<Branch> prepared(XAResource database, String marker) throws XAException {
        return Stream.of(database.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN))
                .filter(id -> id.getFormatId() == FORMAT
                        && marker.equals(new String(id.getGlobalTransactionId(), StandardCharsets.UTF_8)))
                .map(id -> new Branch(
                        marker, ByteBuffer.wrap(id.getBranchQualifier()).getLong()))
                .toList();
    }

    @Override
    public int getFormatId() {
        return FORMAT;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return marker.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] getBranchQualifier() {
        return ByteBuffer.allocate(Long.BYTES).putLong(call).array();
    }
}
