package io.rondo.excel;

import io.rondo.formats.row.BadValue;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** The parts of a workbook's ZIP archive, and the relationships between them. */
final class Archive implements Closeable {
    /** A larger workbook may unpack to at most {@link #MAX_RATIO} times its length. */
    private static final long ALWAYS_UNPACKED = 256 << 20;

    private static final int MAX_RATIO = 200;

    private final ZipFile zip;
    private final Map<String, ZipArchiveEntry> parts = new TreeMap<>();

    /** @param kind the last segment of its type, which is the same in strict workbooks */
    record Relationship(String id, String kind, String part) {}

    Archive(Path file) {
        try {
            zip = ZipFile.builder().setPath(file).get();
        } catch (IOException e) {
            throw new BadValue("it is damaged or cut short. Get it again", e);
        }
        Collections.list(zip.getEntries()).forEach(entry -> parts.putIfAbsent(normalized(entry.getName()), entry));
    }

    /** Throws {@link BadValue} for an archive that is too large for the length of its file, or damaged. */
    void check(long length) throws IOException {
        requireSmall(List.copyOf(parts.values()), length);
        if (has("xl/workbook.bin")) {
            throw new BadValue("it is in the format .xlsb. Save it as .xlsx");
        }
        for (ZipArchiveEntry entry : parts.values()) {
            requireIntact(entry);
        }
    }

    /** Names of parts ignore case, and some writers use backslashes. */
    private static String normalized(String name) {
        Deque<String> segments = new ArrayDeque<>();
        for (String segment : name.toLowerCase(Locale.ROOT).split("[/\\\\]", -1)) {
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                segments.add(segment);
            }
        }
        return String.join("/", segments);
    }

    boolean has(String part) {
        return parts.containsKey(part);
    }

    long size(String part) {
        return parts.get(part).getSize();
    }

    XmlPart open(String part) throws IOException {
        if (!has(part)) {
            throw new BadValue("it is damaged or no workbook, since it lacks " + part + ". Save it as .xlsx");
        }
        return new XmlPart(part, zip.getInputStream(parts.get(part)));
    }

    /** @param source empty for the archive itself */
    List<Relationship> relationships(String source) throws IOException {
        String directory = source.substring(0, source.lastIndexOf('/') + 1);
        String list = directory + "_rels/" + source.substring(directory.length()) + ".rels";
        List<Relationship> found = new ArrayList<>();
        if (has(list)) {
            try (XmlPart xml = open(list)) {
                while (xml.next("Relationship", XmlPart.ROOT)) {
                    String type = xml.attribute("Type");
                    String target = xml.attribute("Target");
                    found.add(new Relationship(
                            xml.attribute("Id"),
                            type.substring(type.lastIndexOf('/') + 1),
                            normalized(target.startsWith("/") ? target : directory + target)));
                }
            }
        }
        return found;
    }

    /** The parts of a kind that a part refers to, as far as they exist. */
    List<String> related(String source, String kind) throws IOException {
        return relationships(source).stream()
                .filter(relationship -> relationship.kind().equals(kind))
                .map(Relationship::part)
                .filter(this::has)
                .toList();
    }

    @Override
    public void close() throws IOException {
        zip.close();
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
    }

    /** Stops at the length that the directory states, on which the limit relies. */
    private void requireIntact(ZipArchiveEntry entry) throws IOException {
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
