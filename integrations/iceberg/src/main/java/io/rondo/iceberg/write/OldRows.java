package io.rondo.iceberg.write;

import io.rondo.iceberg.read.LiveFile;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The rows that an upsert takes out of one snapshot of a table, and out of its own files. Prepare finds them, and
 * stores them. Publish brings them up to date.
 *
 * <p>Data files never change, so a row that is not newer than the job's must go whatever others do meanwhile. A file is
 * searched again only if it has a newer row, since that beats the job's row only as long as nobody deletes it.
 *
 * @param findings by the locations of all files that were searched; empty before the first search
 */
record OldRows(Upsert.Columns key, Map<String, Finding> findings) {
    /**
     * @param dropped positions, of which some may be deleted already
     * @param newerUnder if the file has a newer row, a digest of the deletes that it had; else empty
     */
    record Finding(BitSet dropped, String newerUnder) {}

    /** @param live the table's files that may have one of the keys */
    OldRows updated(KeySearch search, List<LiveFile> live) throws IOException {
        Map<String, String> newer = new HashMap<>();
        List<LiveFile> open = new ArrayList<>();
        for (LiveFile file : live) {
            Finding known = findings.get(file.location());
            if (known == null || !known.newerUnder.isEmpty()) {
                open.add(file);
                newer.put(file.location(), digestOfDeletes(file));
            }
        }
        Map<String, String> before = new HashMap<>();
        findings.forEach((location, known) -> {
            if (!known.newerUnder.isEmpty()) {
                before.put(location, known.newerUnder);
            }
        });
        if (!findings.isEmpty() && newer.equals(before)) {
            return this;
        }
        Map<String, Finding> all = new HashMap<>(findings);
        all.keySet().removeAll(before.keySet());
        all.putAll(search.in(open));
        return new OldRows(key, all);
    }

    /** Adds what a search for some of the keys has found in the files that are listed here. */
    void add(OldRows part) {
        part.findings.forEach((location, found) -> findings.computeIfPresent(location, (same, known) -> {
            known.dropped.or(found.dropped);
            return found.newerUnder.isEmpty() ? known : new Finding(known.dropped, found.newerUnder);
        }));
    }

    static String digestOfDeletes(LiveFile file) {
        String names = file.deletes().stream()
                .map(delete -> delete.location() + " " + delete.contentOffset())
                .sorted()
                .collect(Collectors.joining("\n"));
        return UUID.nameUUIDFromBytes(names.getBytes(StandardCharsets.UTF_8)).toString();
    }

    BitSet droppedFrom(LiveFile file) {
        return findings.get(file.location()).dropped;
    }

    /** Closes the stream. */
    void writeTo(OutputStream stream) throws IOException {
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(stream))) {
            out.writeInt(key.key().size());
            for (int id : key.key()) {
                out.writeInt(id);
            }
            out.writeInt(key.version());
            out.writeInt(findings.size());
            for (Map.Entry<String, Finding> file : findings.entrySet()) {
                byte[] bits = file.getValue().dropped.toByteArray();
                out.writeUTF(file.getKey());
                out.writeUTF(file.getValue().newerUnder);
                out.writeInt(bits.length);
                out.write(bits);
            }
        }
    }

    /** Closes the stream. */
    static OldRows readFrom(InputStream stream) throws IOException {
        try (stream;
                DataInputStream in = new DataInputStream(new BufferedInputStream(new GZIPInputStream(stream)))) {
            List<Integer> ids = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                ids.add(in.readInt());
            }
            Upsert.Columns key = new Upsert.Columns(ids, in.readInt());
            Map<String, Finding> findings = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                String location = in.readUTF();
                String newerUnder = in.readUTF();
                byte[] bits = new byte[in.readInt()];
                in.readFully(bits);
                findings.put(location, new Finding(BitSet.valueOf(bits), newerUnder));
            }
            return new OldRows(key, findings);
        }
    }
}
