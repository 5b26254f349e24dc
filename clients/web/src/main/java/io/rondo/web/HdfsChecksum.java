package io.rondo.web;

import io.rondo.dfs.client.FileStore.StoreInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * The checksum that HDFS gives by default to a file of the same content and block size: the MD5 of the MD5s of each
 * block's CRCs. The whole file is read for it, since the store keeps CRCs of larger pieces.
 *
 * @param algorithm Hadoop's name for it
 * @param bytesPerCrc 512, or 0 for an empty file
 * @param crcsPerBlock how many CRCs a full block has; 0 if there is only one block, as HDFS says it then
 */
record HdfsChecksum(String algorithm, int bytesPerCrc, long crcsPerBlock, byte[] md5) {
    /** The length of {@link #hex} in bytes. */
    static final int LENGTH = Integer.BYTES + Long.BYTES + 16;

    private static final int BYTES_PER_CRC = 512;
    private static final int BUFFER = 2_048 * BYTES_PER_CRC;

    /** @param blockSize in bytes */
    static HdfsChecksum of(StoreInput file, long blockSize) throws IOException {
        if (file.length() == 0) { // what HDFS gives to every empty file
            return new HdfsChecksum("MD5-of-0MD5-of-0CRC32", 0, 0, newDigest().digest(padded(new byte[0])));
        }
        ByteArrayOutputStream blocks = new ByteArrayOutputStream();
        for (long start = 0; start < file.length(); start += blockSize) {
            blocks.writeBytes(ofBlock(file, start, Math.min(file.length(), start + blockSize)));
        }
        long crcsPerBlock = file.length() > blockSize ? blockSize / BYTES_PER_CRC : 0;
        return new HdfsChecksum(
                "MD5-of-" + crcsPerBlock + "MD5-of-" + BYTES_PER_CRC + "CRC32C",
                BYTES_PER_CRC,
                crcsPerBlock,
                newDigest().digest(padded(blocks.toByteArray())));
    }

    /** HDFS digests the whole buffer with the blocks' MD5s, which has 32 bytes at first and doubles when it is full. */
    private static byte[] padded(byte[] blocks) {
        int size = 32;
        while (size < blocks.length) {
            size *= 2;
        }
        return Arrays.copyOf(blocks, size);
    }

    private static byte[] ofBlock(StoreInput file, long start, long end) throws IOException {
        MessageDigest crcs = newDigest();
        byte[] buffer = new byte[(int) Math.min(BUFFER, end - start)];
        for (long at = start; at < end; at += buffer.length) {
            int length = (int) Math.min(buffer.length, end - at);
            readFully(file, at, buffer, length);
            for (int i = 0; i < length; i += BYTES_PER_CRC) {
                CRC32C crc = new CRC32C();
                crc.update(buffer, i, Math.min(BYTES_PER_CRC, length - i));
                crcs.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) crc.getValue()));
            }
        }
        return crcs.digest();
    }

    private static void readFully(StoreInput file, long position, byte[] target, int length) throws IOException {
        for (int read = 0; read < length; ) {
            int count = file.read(position + read, target, read, length - read);
            if (count < 0) {
                throw new IOException("it ends after " + (position + read) + " bytes");
            }
            read += count;
        }
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }

    /** The checksum as Hadoop writes it. */
    String hex() {
        return HexFormat.of()
                .formatHex(ByteBuffer.allocate(LENGTH)
                        .putInt(bytesPerCrc)
                        .putLong(crcsPerBlock)
                        .put(md5)
                        .array());
    }
}
