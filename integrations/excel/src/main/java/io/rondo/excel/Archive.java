package io.rondo.excel;

import io.rondo.formats.row.BadValue;
import io.rondo.plan.format.RecordLimit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * What the library does not check or tell of a workbook's ZIP archive.
 *
 * @param computed false if a program has written the workbook and left its formulas for Excel to compute
 * @param indented whether texts within a sheet stand in indented XML, whose spaces the library takes for theirs
 */
record Archive(boolean hasStyles, boolean computed, boolean indented) {
    /** A larger workbook may unpack to at most {@link #MAX_RATIO} times its length. */
    private static final long ALWAYS_UNPACKED = 256 << 20;

    private static final int MAX_RATIO = 200;
    private static final int SEARCHED_BYTES = 4 << 20;
    private static final Pattern INDENTED_TEXT = Pattern.compile("[<:]is>\\r?\\n");
    private static final Pattern TO_BE_COMPUTED = Pattern.compile("fullCalcOnLoad=[\"'](1|true)");

    /** Throws {@link BadValue} for an archive that is too large or damaged. */
    static Archive checked(Path file) throws IOException {
        try (ZipFile zip = open(file)) {
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
            requireSmall(entries, Files.size(file));
            boolean hasStyles = false;
            boolean computed = true;
            boolean indented = false;
            for (ZipArchiveEntry entry : entries) {
                String name = entry.getName().toLowerCase(Locale.ROOT);
                if (name.endsWith("workbook.bin")) {
                    throw new BadValue("it is in the format .xlsb. Save it as .xlsx");
                } else if (name.endsWith(".xml")) {
                    requireIntact(zip, entry);
                    indented |= INDENTED_TEXT.matcher(start(zip, entry)).find();
                }
                hasStyles |= name.matches(".*styles\\d*\\.xml");
                if (name.endsWith("workbook.xml")) {
                    computed = !TO_BE_COMPUTED.matcher(start(zip, entry)).find();
                }
            }
            return new Archive(hasStyles, computed, indented);
        }
    }

    private static String start(ZipFile zip, ZipArchiveEntry entry) throws IOException {
        try (InputStream in = zip.getInputStream(entry)) {
            return new String(in.readNBytes(SEARCHED_BYTES), StandardCharsets.UTF_8);
        }
    }

    private static ZipFile open(Path file) {
        try {
            return ZipFile.builder().setPath(file).get();
        } catch (IOException e) {
            throw new BadValue("it is damaged or cut short. Get it again", e);
        }
    }

    private static void requireSmall(List<ZipArchiveEntry> entries, long length) {
        long unpacked = 0;
        for (ZipArchiveEntry entry : entries) {
            unpacked += Math.min(entry.getSize(), Long.MAX_VALUE / entries.size());
        }
        if (unpacked > Math.max(ALWAYS_UNPACKED, MAX_RATIO * length)) {
            throw new BadValue("it unpacks to " + (unpacked >> 20) + " MiB, more than " + MAX_RATIO
                    + " times its size. If you trust it, save its sheet as CSV");
        }
        for (ZipArchiveEntry entry : entries) {
            if (entry.getName().toLowerCase(Locale.ROOT).contains("sharedstrings")
                    && entry.getSize() > RecordLimit.current().blockBytes()) {
                throw new BadValue("its texts take " + (entry.getSize() >> 20)
                        + " MiB, more than half of the heap. Raise the heap, or save its sheet as CSV");
            }
        }
    }

    /** Stops at the length that the directory states, on which the limit relies. */
    private static void requireIntact(ZipFile zip, ZipArchiveEntry entry) throws IOException {
        CRC32 checksum = new CRC32();
        byte[] buffer = new byte[1 << 16];
        long length = 0;
        try (InputStream in = zip.getInputStream(entry)) {
            for (int count; length <= entry.getSize() && (count = in.read(buffer)) >= 0; length += count) {
                checksum.update(buffer, 0, count);
            }
        }
        if (length != entry.getSize() || checksum.getValue() != entry.getCrc()) {
            throw new BadValue("it is damaged: " + entry.getName()
                    + " does not have the length or the checksum that the archive states");
        }
    }
}
