package io.rondo.engine.planned.io;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.io.Memo.Recalled;
import io.rondo.engine.planned.io.Memo.Recollection;
import io.rondo.engine.planned.io.RunLedger.Spellings;
import io.rondo.engine.planned.runs.Evidence.Fate;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Memo}s that one table keeps in its {@link RunLedger}, for good. A job writes its memos when it has reserved the table, and
 * then looks at those of others, so of two jobs at least one sees the other. They count from its commit on. Whoever finishes or
 * undoes a dead job settles its memos too.
 *
 * <pre>
 * key after got.NAME.IDENTITY.USER.   value                         written
 * held-OUTPUT.0.JOB                   a line MEMO each, or replaces  when the job has reserved the table
 * part-PREFIX.MILLIS.DIGEST           a line MEMO MILLIS MARK each   after all of its outputs are published, as a {@link LedgerTrie}
 * gone-.MILLIS.0                                                     if the table has none of the rows of the commits until then
 * </pre>
 *
 * An entry is the table's if it has its name or its identity, which a rename keeps. All users read all entries. Each merges only
 * its own, and none of a table that has had the name before. For one step, on one thread.
 */
public final class TableMemory {
    /** Begins the keys. A ledger shows such entries to the other users who write its tables. */
    public static final String PREFIX = "got.";

    /** The kind of an entry that a job writes before its commit. */
    public static final String HELD = "held";

    private static final String PART = "part";
    private static final String GONE = "gone";
    private static final Pattern KEY =
            Pattern.compile("got\\.(\\w+)\\.(\\w+)\\.(\\w+)\\.(held|part|gone)-(\\w*)\\.(\\d{1,18})\\.(\\w+)");

    private static final String REPLACES = "replaces";
    private static final String NO_ROWS = "-";
    private static final String UNKNOWN = "?";

    /** A part vanishes only when another job commits, so few looks fail in a row. */
    private static final int MAX_LOOKS = 20;

    private record Home(String name, String identity, String user) {
        String key(String kind, String detail, long millis) {
            return PREFIX + name + "." + identity + "." + user + "." + kind + "-" + detail + "." + millis + ".";
        }
    }

    private record Entry(String key, Home home, String kind, String detail, long millis, String last) {
        /** Empty if the table's bucket allows no ledger, as a table bucket of Amazon S3 does not. */
        static Optional<List<Entry>> ifAllowed(RunLedger ledger) throws IOException {
            try {
                return Optional.of(allIn(ledger));
            } catch (RondoException e) {
                if (!e.code().equals("access-denied")) {
                    throw e;
                }
                return Optional.empty();
            }
        }

        static List<Entry> allIn(RunLedger ledger) throws IOException {
            return ledger.keys(PREFIX).stream()
                    .distinct()
                    .map(KEY::matcher)
                    .filter(Matcher::matches)
                    .map(key -> new Entry(
                            key.group(),
                            new Home(key.group(1), key.group(2), key.group(3)),
                            key.group(4),
                            key.group(5),
                            Long.parseLong(key.group(6)),
                            key.group(7)))
                    .toList();
        }

        boolean isHeldBy(String job) {
            return kind.equals(HELD) && last.equals(Memo.keyOf(job));
        }
    }

    private final RunLedger ledger;
    private final Home home;

    /** As the last listing has found them. */
    private List<Entry> entries;

    private TableMemory(RunLedger ledger, Home home, List<Entry> all) {
        this.ledger = ledger;
        this.home = home;
        choose(all);
    }

    private void choose(List<Entry> all) {
        entries = all.stream()
                .filter(entry -> entry.home.name.equals(home.name) || entry.home.identity.equals(home.identity))
                .toList();
    }

    private static TableMemory of(RunLedger ledger, TrackedSink table, List<Entry> all) throws IOException {
        Spellings names = ledger.spellingsOf(table);
        String user = ledger instanceof ServerLedger server ? server.scope() : "";
        return new TableMemory(
                ledger, new Home(Memo.keyOf(names.full()), Memo.keyOf(names.identity()), Memo.keyOf(user)), all);
    }

    private Stream<Entry> ofKind(String kind) {
        return entries.stream().filter(entry -> entry.kind.equals(kind));
    }

    private long latest(String kind) {
        return ofKind(kind).mapToLong(Entry::millis).max().orElse(0);
    }

    private LedgerTrie trie() {
        return new LedgerTrie(
                ledger,
                ofKind(PART)
                        .map(part -> new LedgerTrie.Part(
                                part.key,
                                part.detail,
                                part.home.user.equals(home.user) && part.home.identity.equals(home.identity)))
                        .toList());
    }

    /** What a table shows under some keys. */
    static Recollection recall(RunLedger ledger, TrackedSink table, Set<String> keys) throws IOException {
        Optional<List<Entry>> allowed = Entry.ifAllowed(ledger);
        if (allowed.isEmpty()) {
            Warnings.notice(table.target()
                    + " cannot remember its loads, since its bucket denies access to Rondo's directory in it.");
        }
        List<Entry> all = allowed.orElse(List.of());
        return all.isEmpty() ? Recollection.NONE : of(ledger, table, all).recall(table, keys, any -> true, "");
    }

    /** @param job the one that asks, whose own memos do not count */
    private Recollection recall(TrackedSink table, Set<String> keys, Predicate<Memo> wanted, String job)
            throws IOException {
        Map<String, String> values = read(keys, job);
        Optional<String> holder = Optional.empty();
        List<Recalled> found = new ArrayList<>();
        Map<String, Fate> fates = new HashMap<>();
        for (Entry entry : entries) {
            for (String line :
                    LedgerTrie.lines(values.getOrDefault(entry.key, "")).orElse(List.of())) {
                if (line.length() < Memo.KEY_DIGITS || !keys.contains(line.substring(0, Memo.KEY_DIGITS))) {
                    continue;
                }
                String[] words = line.split(" ", -1);
                if (!wanted.test(Memo.parse(words))) {
                    continue;
                } else if (entry.kind.equals(PART)) {
                    found.add(recalled(words, fates.computeIfAbsent(words[4], mark -> since(table, mark))));
                } else if (holder.isEmpty() && !hasEnded(entry)) {
                    holder = Optional.of(
                            "Another run is loading the same input into " + table.target() + ". " + IdClaims.WAY_ON);
                    break;
                } else {
                    break;
                }
            }
        }
        return new Recollection(found, holder, latest(PART));
    }

    /** Lists the entries again if one has gone, since another then has its lines. */
    private Map<String, String> read(Set<String> keys, String job) throws IOException {
        for (int looks = 1; looks <= MAX_LOOKS; looks++) {
            List<String> needed = new ArrayList<>(trie().keysFor(keys));
            ofKind(HELD).filter(held -> !held.isHeldBy(job)).forEach(held -> needed.add(held.key));
            Map<String, String> values = ledger.values(needed);
            if (values.size() == needed.size()) {
                return values;
            }
            choose(Entry.allIn(ledger));
        }
        throw new IOException("its memory of earlier loads changes too fast to be read");
    }

    /** A late call may have written a job's memos after that job has cleaned up. The jobs of other users cannot be seen. */
    private boolean hasEnded(Entry held) throws IOException {
        return held.home.user.equals(home.user)
                && ledger.pendingCommits().keySet().stream().noneMatch(held::isHeldBy)
                && ledger.get(held.key).isPresent();
    }

    private Recalled recalled(String[] words, Fate byMark) {
        long millis = Long.parseLong(words[3]);
        boolean broughtRows = !words[4].equals(NO_ROWS);
        boolean gone = byMark == Fate.INTACT && broughtRows && millis <= latest(GONE);
        return new Recalled(Memo.parse(words), gone ? Fate.REPLACED : byMark, broughtRows, millis);
    }

    private static Fate since(TrackedSink table, String mark) {
        String plain =
                mark.equals(NO_ROWS) || mark.equals(UNKNOWN) ? "" : URLDecoder.decode(mark, StandardCharsets.UTF_8);
        return IdClaims.ask(
                table,
                () -> mark.equals(UNKNOWN)
                                && !table.inspect(Optional.empty()).hasRows().orElse(true)
                        ? Fate.EMPTIED
                        : table.since(plain),
                Fate.INTACT);
    }

    /** The memos of all run ids, without their fates. */
    static List<Recalled> ids(RunLedger ledger, TrackedSink table) throws IOException {
        TableMemory memory = of(ledger, table, Entry.allIn(ledger));
        return ledger.values(memory.ofKind(PART).map(Entry::key).toList()).values().stream()
                .flatMap(value -> LedgerTrie.lines(value).orElse(List.of()).stream())
                .distinct()
                .map(line -> memory.recalled(line.split(" ", -1), Fate.INTACT))
                .filter(found -> found.memo().reader().equals(Memo.OF_ID))
                .toList();
    }

    /**
     * For a job that has reserved its tables. Throws a USER error if another load has one of its exclusive memos. Can be repeated.
     *
     * @param tables by their places among the job's outputs
     */
    static void hold(RunLedger ledger, Map<Integer, TrackedSink> tables, List<Memo.ForTable> memos, String job)
            throws IOException {
        Optional<List<Entry>> allowed = Entry.ifAllowed(ledger);
        if (allowed.isEmpty()) {
            return;
        }
        List<Entry> all = allowed.get();
        for (Map.Entry<Integer, TrackedSink> table : tables.entrySet()) {
            Memo.ForTable own = memos.stream()
                    .filter(some -> some.output() == table.getKey())
                    .findFirst()
                    .orElse(new Memo.ForTable(table.getKey(), List.of(), List.of(), 0));
            if (!all.isEmpty() || !own.exclusive().isEmpty() || !own.others().isEmpty()) {
                of(ledger, table.getValue(), all).hold(table.getValue(), own, job);
            }
        }
    }

    private void hold(TrackedSink table, Memo.ForTable memos, String job) throws IOException {
        List<String> lines = new ArrayList<>();
        if (latest(PART) > latest(GONE)) {
            // This job's rows will hide that the table was empty. All the listed commits were published before this
            // look.
            if (!IdClaims.ask(
                    table, () -> table.inspect(Optional.empty()).hasRows().orElse(true), true)) {
                noteGone(latest(PART));
            } else if (!table.keepsRows()) {
                lines.add(REPLACES);
            }
        }
        Stream.concat(memos.exclusive().stream(), memos.others().stream()).forEach(memo -> lines.add(memo.text()));
        if (!lines.isEmpty()) {
            String key = home.key(HELD, Integer.toString(memos.output()), 0) + Memo.keyOf(job);
            if (entries.stream().noneMatch(entry -> entry.key.equals(key)) || !isWhole(key)) {
                ledger.put(key, LedgerTrie.value(lines));
            }
        }
        if (!memos.exclusive().isEmpty()) {
            choose(Entry.allIn(ledger));
            requireAlone(table, memos, job);
        }
    }

    private boolean isWhole(String key) throws IOException {
        return ledger.get(key).flatMap(LedgerTrie::lines).isPresent();
    }

    private void requireAlone(TrackedSink table, Memo.ForTable memos, String job) throws IOException {
        if (latest(PART) <= memos.seen() && ofKind(HELD).allMatch(held -> held.isHeldBy(job))) {
            return;
        }
        Map<String, List<Memo>> byKey = memos.exclusive().stream().collect(Collectors.groupingBy(Memo::key));
        Recollection others = recall(
                table,
                byKey.keySet(),
                other -> byKey.get(other.key()).stream()
                        .anyMatch(own -> own.reader().equals(other.reader()) && FileContents.mayEqual(own, other)),
                job);
        if (others.holder().isPresent()) {
            throw RondoException.user(ErrorCode.OUTPUT_RESERVED, others.holder().get());
        } else if (others.found().stream().anyMatch(found -> found.isInTarget() && found.millis() > memos.seen())) {
            throw Finding.LOADED_BEFORE.error(
                    table.target() + " has got one of the input files from another run, which the"
                            + " submitter has not seen. This run has written nothing. Run it again where the table can be reached.");
        }
    }

    private void noteGone(long millis) throws IOException {
        String key = home.key(GONE, "", millis) + 0;
        ledger.put(key, "");
        List<String> earlier = ofKind(GONE)
                .filter(gone -> gone.millis < millis && gone.home.user.equals(home.user))
                .map(Entry::key)
                .toList();
        if (!earlier.isEmpty()) {
            ledger.remove(earlier);
        }
    }

    /**
     * Keeps the memos of a job that has committed, and drops those of any other. Can be repeated.
     *
     * @param tables the job's; none if they are not known
     */
    public static void settle(RunLedger ledger, List<TrackedSink> tables, String job, boolean committed, long nowMillis)
            throws IOException {
        List<Entry> all = Entry.ifAllowed(ledger).orElse(List.of());
        List<Entry> held = all.stream().filter(entry -> entry.isHeldBy(job)).toList();
        for (int i = 0; committed && i < held.size(); i++) {
            Home home = held.get(i).home;
            Optional<List<String>> lines = ledger.get(held.get(i).key).flatMap(LedgerTrie::lines);
            if (lines.isPresent()) { // else another call has settled it
                new TableMemory(ledger, home, i == 0 ? all : Entry.allIn(ledger))
                        .keep(lines.get(), markOf(ledger, tables, home, job), nowMillis);
            }
        }
        if (!held.isEmpty()) {
            ledger.remove(held.stream().map(Entry::key).toList());
        }
    }

    private static String markOf(RunLedger ledger, List<TrackedSink> tables, Home home, String job) throws IOException {
        String found = UNKNOWN;
        for (TrackedSink table : tables) {
            if (Memo.keyOf(ledger.spellingsOf(table).full()).equals(home.name)) {
                String mark = IdClaims.ask(table, () -> table.mark(tables, job), null);
                if (mark == null || !mark.isEmpty()) {
                    return mark == null ? UNKNOWN : URLEncoder.encode(mark, StandardCharsets.UTF_8);
                }
                found = NO_ROWS;
            }
        }
        return found;
    }

    /** Commits keep their order whatever the clocks say, since a time stands for all commits before it. */
    private void keep(List<String> held, String mark, long nowMillis) throws IOException {
        long gone = held.contains(REPLACES) ? latest(PART) : latest(GONE);
        if (held.contains(REPLACES)) {
            noteGone(gone);
        }
        long millis = Math.max(nowMillis, Math.max(latest(PART), gone) + 1);
        List<String> lines = held.stream()
                .filter(line -> !line.equals(REPLACES))
                .map(line -> line + " " + millis + " " + mark)
                .toList();
        if (!lines.isEmpty()) {
            trie().add(lines, prefix -> home.key(PART, prefix, millis), all -> thinned(all, gone));
        }
    }

    /** Of equal memos with equal marks the latest stays. Of the loads whose rows are gone, only the ids stay. */
    private static List<String> thinned(List<String> lines, long gone) {
        Map<String, String> kept = new LinkedHashMap<>();
        lines.stream()
                .map(line -> line.split(" ", -1))
                .sorted(Comparator.comparingLong(words -> Long.parseLong(words[3])))
                .filter(words -> Long.parseLong(words[3]) > gone || words[1].equals(Memo.OF_ID))
                .forEach(words -> kept.put(Memo.parse(words).text() + " " + words[4], String.join(" ", words)));
        return List.copyOf(kept.values());
    }
}
