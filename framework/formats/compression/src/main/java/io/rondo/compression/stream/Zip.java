package io.rondo.compression.stream;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.plan.compress.BlockSource;
import io.rondo.plan.compress.Decompression;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** A ZIP archive of one file. Its directory is read first, so other archives are refused before anything is unpacked. */
public final class Zip implements Decompression {
    /** A larger file may be at most {@link #MAX_RATIO} times as long as it is in the archive. */
    private static final long ALWAYS_UNPACKED = 256 << 20;

    private static final int MAX_RATIO = 200;
    private static final int LISTED_NAMES = 3;

    @Override
    public String name() {
        return "zip";
    }

    @Override
    public boolean splittable(InputFile file) {
        return false;
    }

    @Override
    public BlockSource blocks(InputFile file, FileSlice slice) throws IOException {
        ZipArchiveEntry entry = onlyEntry(entries(file, slice), slice.uri());
        return new StreamBlocks(file, slice, archive -> {
            archive.skipNBytes(entry.getLocalHeaderOffset());
            var unpacked = new ZipArchiveInputStream(archive, "UTF-8", true, true);
            unpacked.getNextEntry();
            return new Checked(unpacked, entry);
        });
    }

    private static List<ZipArchiveEntry> entries(InputFile file, FileSlice slice) throws IOException {
        var channel = new InputChannel(file, slice.fileLength());
        try (ZipFile archive = ZipFile.builder()
                .setSeekableByteChannel(channel)
                .setIgnoreLocalFileHeader(true)
                .get()) {
            return Collections.list(archive.getEntries());
        } catch (IOException | IllegalArgumentException e) {
            channel.throwFailure();
            throw new UnreadableInput(
                    "The file " + slice.uri() + " is a ZIP archive that is damaged or cut short. Get it again.");
        }
    }

    private static ZipArchiveEntry onlyEntry(List<ZipArchiveEntry> all, String uri) throws UnreadableInput {
        // macOS adds hidden files.
        List<ZipArchiveEntry> files = all.stream()
                .filter(entry -> !entry.isDirectory() && !entry.getName().matches("(?s)__MACOSX/.*|(.*/)?\\.DS_Store"))
                .toList();
        List<String> names = files.stream().map(ZipArchiveEntry::getName).toList();
        String problem;
        if (names.stream().anyMatch(name -> name.startsWith("xl/workbook."))) {
            problem = "an Excel workbook. Read it with Excel.rows, which takes the format .xlsx.";
        } else if (files.size() != 1) {
            problem = "a ZIP archive of " + files.size() + " files "
                    + names.stream().limit(LISTED_NAMES).toList()
                    + ", and only one of a single file can be read. Unpack it first.";
        } else if (files.get(0).getGeneralPurposeBit().usesEncryption()) {
            problem = "a ZIP archive with a password. Unpack it first.";
        } else if (files.get(0).getSize()
                > Math.max(ALWAYS_UNPACKED, MAX_RATIO * files.get(0).getCompressedSize())) {
            problem = "a ZIP archive that unpacks to " + (files.get(0).getSize() >> 20) + " MiB, more than " + MAX_RATIO
                    + " times its size. If you trust it, unpack it first.";
        } else {
            return files.get(0);
        }
        throw new UnreadableInput("The file " + uri + " is " + problem);
    }

    /** Fails unless the bytes are those that the directory has announced, which the library does not check. */
    private static final class Checked extends ArrayInputStream {
        private final InputStream in;
        private final ZipArchiveEntry entry;
        private final CRC32 checksum = new CRC32();
        private long length;

        Checked(InputStream in, ZipArchiveEntry entry) {
            this.in = in;
            this.entry = entry;
        }

        @Override
        public int read(byte[] target, int offset, int most) throws IOException {
            int count = in.read(target, offset, most);
            checksum.update(target, offset, Math.max(0, count));
            length += Math.max(0, count);
            if (length > entry.getSize()
                    || (count < 0 && (length < entry.getSize() || checksum.getValue() != entry.getCrc()))) {
                throw new IOException("the length or the checksum is not that in the archive's directory");
            }
            return count;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
