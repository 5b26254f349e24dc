package io.rondo.engine.planned.listing;

import io.rondo.api.io.InputFile;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses an input directory that certainly has files which its writer would not read: replaced, deleted or never committed.
 * Such directories are often whole, so unlike {@link TableDirectories} they are read if nothing shows that.
 */
final class DeadFiles {
    /** Hive pads its write ids to seven digits. A base has the rows of all writes up to its id. */
    private static final Pattern HIVE =
            Pattern.compile("(?:base|(delete_)?delta_(\\d{7,18}))_(\\d{7,18})(?:_\\d+)?(?:_v\\d+)?");

    private static final Pattern DUCKLAKE_DELETES = Pattern.compile("ducklake-[0-9a-f-]{36}-delete\\.parquet");

    private static final String SPARK_LOG = "_spark_metadata";
    private static final Pattern SPARK_BATCH = Pattern.compile("(\\d{1,18})(\\.compact)?");
    private static final Pattern SPARK_FILE = Pattern.compile("\"path\":\"[^\"]*/([^\"/]+)\"");

    private static final int CHUNK_BYTES = 1 << 20;

    private final Listings listings;

    /** A directory of Hive, with the range of write ids whose rows it has. */
    private record Writes(String name, long first, long last, boolean deletes) {
        boolean replaces(Writes other) {
            return first <= other.first && last >= other.last && last - first > other.last - other.first;
        }
    }

    DeadFiles(Listings listings) {
        this.listings = listings;
    }

    /** @param files all that will be read below the directory */
    void requireNone(Found directory, List<Found> files) throws IOException {
        Storage storage = directory.storage();
        List<Entry> children = listings.list(storage, directory.file());
        List<String> names = children.stream().map(storage::name).toList();
        Optional<String> finding = inHive(names).or(() -> inDuckLake(names));
        if (names.contains(SPARK_LOG)) {
            finding = finding.or(() -> inSparkStream(storage, children.get(names.indexOf(SPARK_LOG)), files));
        }
        if (finding.isPresent()) {
            throw RondoException.user(
                    "input-is-table",
                    "The input " + directory.file().uri() + " " + finding.get()
                            + ". The job would get rows that are not the table's. Export the table, or name only its"
                            + " live files. A pattern such as DIRECTORY/* reads them all.");
        }
    }

    private static Optional<String> inHive(List<String> names) {
        List<Writes> all = names.stream()
                .map(HIVE::matcher)
                .filter(Matcher::matches)
                .map(name -> new Writes(
                        name.group(),
                        name.group(2) == null ? 0 : Long.parseLong(name.group(2)),
                        Long.parseLong(name.group(3)),
                        name.group(1) != null))
                .toList();
        List<Writes> wide = all.stream().filter(each -> each.first < each.last).toList();
        return all.stream()
                .filter(each -> each.deletes || wide.stream().anyMatch(other -> other.replaces(each)))
                .findFirst()
                .map(dead -> "is a transactional table of Hive, in which " + dead.name
                        + (dead.deletes ? " deletes rows" : " has been replaced"));
    }

    private static Optional<String> inDuckLake(List<String> names) {
        return names.stream()
                .filter(DUCKLAKE_DELETES.asMatchPredicate())
                .findFirst()
                .map(name -> "is a table of DuckLake, in which " + name + " deletes rows");
    }

    /** Each batch of the log lists its files, and a compacted one those of all earlier batches too. */
    private Optional<String> inSparkStream(Storage storage, Entry log, List<Found> files) {
        try {
            NavigableMap<Long, Entry> batches = new TreeMap<>();
            for (Entry batch : listings.list(storage, log)) {
                Matcher name = SPARK_BATCH.matcher(storage.name(batch));
                if (name.matches()) {
                    batches.put(Long.parseLong(name.group(1)), batch);
                }
            }
            Set<String> live = new HashSet<>();
            for (Entry batch : batches.descendingMap().values()) {
                addNames(storage, batch, live);
                if (storage.name(batch).endsWith(".compact")) {
                    break;
                }
            }
            return files.stream()
                    .map(file -> storage.name(file.file()))
                    .filter(name -> !live.contains(name))
                    .findFirst()
                    .map(name -> "is the output of a stream of Spark, whose log " + SPARK_LOG + " lacks " + name);
        } catch (IOException | RondoException e) {
            throw RondoException.user(
                    "input-unreadable",
                    "The log " + log.uri() + ", which tells the live files of a stream of Spark, cannot be read: " + e
                            + ". A pattern such as DIRECTORY/* reads all files without it.",
                    e);
        }
    }

    /** A batch has a line for each file, and may be too large to hold. */
    private static void addNames(Storage storage, Entry batch, Set<String> names) throws IOException {
        try (InputFile file = storage.open(batch.whole(Optional.empty()))) {
            String rest = "";
            for (long at = 0; at < batch.length(); at += CHUNK_BYTES) {
                byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, batch.length() - at)];
                Storage.readFully(batch, file, at, chunk);
                String text = rest + new String(chunk, StandardCharsets.ISO_8859_1); // a character may span two chunks
                SPARK_FILE
                        .matcher(text)
                        .results()
                        .map(path -> path.group(1).getBytes(StandardCharsets.ISO_8859_1))
                        .forEach(name -> names.add(new String(name, StandardCharsets.UTF_8)));
                rest = text.substring(Math.max(text.lastIndexOf('\n') + 1, text.length() - CHUNK_BYTES));
            }
        }
    }
}
