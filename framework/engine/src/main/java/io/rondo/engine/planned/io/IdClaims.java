package io.rondo.engine.planned.io;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.io.RunLedger.Spellings;
import io.rondo.engine.planned.runs.Evidence.Commit;
import io.rondo.engine.planned.runs.Evidence.Fate;
import io.rondo.engine.planned.runs.Evidence.Target;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The claims of jobs to run ids, in the {@link RunLedger} of some tables. A job writes its claim and then lists those of
 * others, so of two jobs at least one sees the other and gives way. That needs no conditional write.
 *
 * <pre>
 * key                          value                    written
 * id.ID.JOB.claim              TABLE…                   when the job has reserved its tables
 *                              input=DIGEST id=TEXT
 * id.ID.JOB.committed.MILLIS   a line TABLE MARK each   after all of its outputs are published, before it cleans up
 * id.ID.JOB.aborted.MILLIS                              likewise; it also voids a claim that arrives late
 * id.TABLE.emptied.MILLIS                               by a job that finds none of the rows of the commits until then
 * </pre>
 *
 * ID, JOB and TABLE are digests. A claim of 0.6.0 has only its tables, and its end has no value. A dead job's claim is
 * settled by whoever finishes or undoes that job. Claims go by a table's name, and expire. The id lasts as a {@link #memo}.
 */
public final class IdClaims {
    /** Each version of an Iceberg table's metadata has all copies. */
    static final int MAX_COPIES = 1_000;

    /** What to do about a run that holds a table. */
    static final String WAY_ON =
            "Wait for its end. If it ran without a cluster and has died, repeat it without a cluster, as the same"
                    + " user and with the same URLs. If a cluster has lost it, run bin/rondo recover with its database or Iceberg table.";

    private static final String PREFIX = "id.";
    private static final String CLAIM = "claim";
    private static final String COMMITTED = "committed.";
    private static final String ABORTED = "aborted.";
    private static final String EMPTIED = "emptied.";
    private static final Pattern END = Pattern.compile("(.*\\.)(committed|aborted|emptied)\\.(\\d{1,18})");
    private static final Pattern NOTE = Pattern.compile("\ninput=(\\w*) id=((?:[\\w.*+-]|%\\p{XDigit}{2}){1,3000}+)");

    private final RunLedger ledger;
    private final List<TrackedSink> tables;

    /**
     * A load that a target remembers.
     *
     * @param id empty if the target has only its digest, as 0.6.0 has left it in tables
     * @param committed empty while its job has not ended
     */
    public record Load(Optional<String> id, Optional<Instant> committed) {}

    /** @param latest the time of the last commit among them, for {@link #claim} */
    public record Found(List<Target> targets, long latest) {}

    /** @param job how its keys begin */
    private record Claim(String job, String text, Optional<Long> committed, String marks) {
        boolean has(Spellings table) {
            String claimed = text.lines().findFirst().orElse("");
            List<String> names = noted(1).isPresent() ? table.certain() : table.likely();
            return names.stream().map(RunLedger::digest).anyMatch(claimed::contains);
        }

        Optional<String> noted(int group) {
            return Optional.of(NOTE.matcher(text)).filter(Matcher::find).map(note -> note.group(group));
        }

        String mark(Spellings table) {
            String start = digest(table) + " ";
            return marks.lines()
                    .filter(line -> line.startsWith(start))
                    .map(line -> line.substring(start.length()))
                    .findFirst()
                    .orElse("");
        }
    }

    public IdClaims(RunLedger ledger, List<TrackedSink> tables) {
        this.ledger = ledger;
        this.tables = tables;
    }

    /** The claims that are not aborted. A copy stands in for one that the ledger has lost. */
    private List<Claim> read(String prefix) throws IOException {
        Set<String> keys = new HashSet<>(ledger.keys(prefix));
        ends(keys, ABORTED).toList().forEach(end -> keys.remove(end.group(1) + CLAIM));
        Map<String, String> entries = new TreeMap<>(ledger.values(
                keys.stream().filter(key -> !key.contains(ABORTED)).toList()));
        Map<String, String> copies = ledger.copies();
        for (Matcher end : ends(copies.keySet(), COMMITTED).toList()) {
            String claim = end.group(1) + CLAIM;
            if (claim.startsWith(prefix) && !entries.containsKey(claim)) {
                entries.put(claim, copies.getOrDefault(claim, ""));
                entries.put(end.group(), copies.get(end.group()));
            }
        }
        Map<String, Matcher> commits = new HashMap<>();
        ends(entries.keySet(), COMMITTED).forEach(end -> commits.put(end.group(1), end));
        List<Claim> claims = new ArrayList<>();
        entries.forEach((key, text) -> {
            if (key.endsWith(CLAIM)) {
                String job = key.substring(0, key.length() - CLAIM.length());
                Optional<Matcher> end = Optional.ofNullable(commits.get(job));
                claims.add(new Claim(
                        job,
                        text,
                        end.map(IdClaims::millis),
                        end.map(found -> entries.get(found.group())).orElse("")));
            }
        });
        return claims;
    }

    /** The memo by which a table remembers an id. */
    public static Memo memo(String id, String input) {
        return new Memo(
                Memo.keyOf("id " + id), Memo.OF_ID, input + "," + URLEncoder.encode(id, StandardCharsets.UTF_8));
    }

    List<Load> loads() throws IOException {
        List<Load> loads = new ArrayList<>(claimed());
        Set<Optional<String>> listed = loads.stream().map(Load::id).collect(Collectors.toSet());
        for (TrackedSink table : tables) {
            TableMemory.ids(ledger, table).stream()
                    .map(found -> new Load(
                            Optional.of(
                                    URLDecoder.decode(found.memo().detail().split(",", 2)[1], StandardCharsets.UTF_8)),
                            Optional.of(Instant.ofEpochMilli(found.millis()))))
                    .filter(load -> !listed.contains(load.id()))
                    .forEach(loads::add);
        }
        return loads;
    }

    private List<Load> claimed() throws IOException {
        List<Spellings> names = spellings();
        return read(PREFIX).stream()
                .filter(claim -> names.stream().anyMatch(claim::has))
                .map(claim -> new Load(
                        claim.noted(2).map(id -> URLDecoder.decode(id, StandardCharsets.UTF_8)),
                        claim.committed().map(Instant::ofEpochMilli)))
                .toList();
    }

    /** What the tables show of an id. */
    Found find(String id) throws IOException {
        List<Claim> claims = read(ofId(id));
        List<Target> targets = new ArrayList<>();
        long latest = 0;
        for (TrackedSink table : tables) {
            Spellings name = ledger.spellingsOf(table);
            List<Claim> own = claims.stream().filter(claim -> claim.has(name)).toList();
            boolean held = own.stream().anyMatch(claim -> claim.committed().isEmpty());
            List<Commit> commits = new ArrayList<>();
            for (Claim claim : held ? List.<Claim>of() : own) {
                commits.add(new Commit(claim.noted(1).orElse(""), fate(claim, table)));
                latest = Math.max(latest, claim.committed().orElseThrow());
            }
            if (!held) {
                Memo.Recollection memos =
                        TableMemory.recall(ledger, table, Set.of(memo(id, "").key()));
                held = memos.holder().isPresent() && own.isEmpty();
                commits = withMemos(commits, memos.found());
            }
            targets.add(new Target(table.target(), held ? Optional.of(taken(id, table)) : Optional.empty(), commits));
        }
        return new Found(targets, latest);
    }

    /** Where a claim and a memo tell of one load, the memo also knows of losses that the claim's marks do not show. */
    private static List<Commit> withMemos(List<Commit> claimed, List<Memo.Recalled> memos) {
        List<Commit> remembered = memos.stream()
                .map(found -> new Commit(found.memo().detail().split(",", 2)[0], found.fate()))
                .toList();
        Set<String> inputs = remembered.stream().map(Commit::input).collect(Collectors.toSet());
        return Stream.concat(remembered.stream(), claimed.stream().filter(commit -> !inputs.contains(commit.input())))
                .toList();
    }

    private Fate fate(Claim claim, TrackedSink table) throws IOException {
        String mark = claim.mark(ledger.spellingsOf(table));
        Fate fate = ask(table, () -> table.since(mark), Fate.INTACT);
        return fate == Fate.INTACT
                        && !mark.isEmpty()
                        && claim.committed().orElseThrow() <= latest(ledger.keys(emptied(table)), EMPTIED)
                ? Fate.REPLACED
                : fate;
    }

    /**
     * Throws USER {@code output-reserved} if another job has one of the tables under this id.
     *
     * @param input its digest
     * @param passed the time of the last commit in spite of which the job was planned, or 0
     */
    void claim(String id, String job, String input, long passed) throws IOException {
        ledger.put(
                ofJob(id, job) + CLAIM,
                spellings().stream()
                                .flatMap(name -> name.written().stream())
                                .map(RunLedger::digest)
                                .collect(Collectors.joining(" "))
                        + "\ninput=" + input + " id=" + URLEncoder.encode(id, StandardCharsets.UTF_8));
        for (Claim other : read(ofId(id))) {
            if (other.job().equals(ofJob(id, job)) || other.committed().orElse(Long.MAX_VALUE) <= passed) {
                continue;
            }
            for (TrackedSink table : tables) {
                if (other.has(ledger.spellingsOf(table))) {
                    throw RondoException.user(ErrorCode.OUTPUT_RESERVED, taken(id, table));
                }
            }
        }
        noteEmptied();
    }

    /** This job's rows will hide that a table was empty. The commits are listed first, so all were published before the look. */
    private void noteEmptied() throws IOException {
        List<String> keys = ledger.keys(PREFIX);
        long latest = latest(keys, COMMITTED);
        for (TrackedSink table : tables) {
            String prefix = emptied(table);
            String key = prefix + latest;
            if (latest > 0
                    && !keys.contains(key)
                    && !ask(
                            table,
                            () -> table.inspect(Optional.empty()).hasRows().orElse(true),
                            true)) {
                ledger.put(key, "");
                ledger.remove(
                        keys.stream().filter(old -> old.startsWith(prefix)).toList());
            }
        }
    }

    /** Records a job's outcome. Can be repeated. */
    void settle(String id, String job, boolean committed, Instant now) throws IOException {
        List<String> keys = ledger.keys(PREFIX);
        String own = ofJob(id, job);
        if (keys.stream().anyMatch(key -> key.startsWith(own + (committed ? COMMITTED : ABORTED)))) {
            return;
        }
        StringBuilder marks = new StringBuilder();
        for (TrackedSink table : committed ? tables : List.<TrackedSink>of()) {
            marks.append(line(table, ask(table, () -> table.mark(tables, job), "")));
        }
        try {
            end(keys, own, committed, marks.toString().strip(), now);
        } catch (IOException | RuntimeException e) {
            if (committed || keys.contains(own + CLAIM)) {
                throw e;
            } // else the ledger has refused the claim too, and must not keep the job from cleaning up
        }
    }

    /** As {@link #settle}, for a job whose id is not known. */
    public static void settleAny(RunLedger ledger, String job, boolean committed) throws IOException {
        TableMemory.settle(ledger, List.of(), job, committed, System.currentTimeMillis());
        List<String> keys = ledger.keys(PREFIX);
        for (String own : claimsOf(keys, job)) {
            if (ends(keys, committed ? COMMITTED : ABORTED)
                    .noneMatch(end -> end.group(1).equals(own))) {
                new IdClaims(ledger, List.of()).end(keys, own, committed, "", Instant.now());
            }
        }
    }

    private void end(List<String> keys, String own, boolean committed, String marks, Instant now) throws IOException {
        if (committed) {
            ledger.copy(copiesWith(keys, own, marks, now));
        }
        ledger.put(committed ? commit(keys, own, now) : own + ABORTED + now.toEpochMilli(), marks);
    }

    /** Commits keep their order whatever the clocks say, since a time stands for all commits before it. */
    private static String commit(List<String> keys, String own, Instant now) {
        return own + COMMITTED + Math.max(now.toEpochMilli(), latest(keys, COMMITTED) + 1);
    }

    /** What {@link RunLedger#copies} are to be once a job has published its rows in the one table. */
    public Map<String, String> copiesAfter(String job, String mark) throws IOException {
        List<String> keys = ledger.keys(PREFIX);
        List<String> own = claimsOf(keys, job);
        return own.isEmpty()
                ? ledger.copies()
                : copiesWith(keys, own.get(0), line(tables.get(0), mark).strip(), Instant.now());
    }

    private Map<String, String> copiesWith(List<String> keys, String own, String marks, Instant now)
            throws IOException {
        Map<String, String> copies = new TreeMap<>(ledger.copies());
        Optional<String> claim = copies.containsKey(own + CLAIM) ? Optional.empty() : ledger.get(own + CLAIM);
        if (claim.isPresent()) {
            copies.put(own + CLAIM, claim.get());
            copies.put(commit(keys, own, now), marks);
            for (Matcher old : old(copies.keySet(), MAX_COPIES, now)) {
                copies.remove(old.group(1) + CLAIM);
                copies.remove(old.group());
            }
        }
        return copies;
    }

    void forgetOld(Instant now) throws IOException {
        List<Matcher> old = old(ledger.keys(PREFIX), RunLedger.MAX_IDS, now);
        if (!old.isEmpty()) { // the claims go first, since one without its end would look unsettled
            ledger.remove(old.stream().map(end -> end.group(1) + CLAIM).toList());
            ledger.remove(old.stream().map(Matcher::group).toList());
        }
    }

    /** Commits and aborts are counted apart, so that a job which keeps failing pushes no commit out. */
    private static List<Matcher> old(Collection<String> keys, int most, Instant now) {
        long oldest = now.minus(RunLedger.RETENTION).toEpochMilli();
        Map<String, Integer> counts = new HashMap<>();
        List<Matcher> old = new ArrayList<>();
        for (Matcher end : ends(keys, "")
                .sorted(Comparator.comparingLong(IdClaims::millis).reversed())
                .toList()) {
            if (counts.merge(end.group(2), 1, Integer::sum) > most || millis(end) < oldest) {
                old.add(end);
            }
        }
        return old;
    }

    /** A user may have the right to add rows and not to read them, and no commit depends on these answers. */
    static <T> T ask(TrackedSink table, Callable<T> question, T otherwise) {
        try {
            return question.call();
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            LoggerFactory.getLogger(IdClaims.class)
                    .debug(
                            "It is not known whether earlier loads are still in {}",
                            new ConnectorFailure(table.target(), e).getMessage());
            return otherwise;
        }
    }

    private static Stream<Matcher> ends(Collection<String> keys, String kind) {
        return keys.stream().filter(key -> key.contains(kind)).map(END::matcher).filter(Matcher::matches);
    }

    private static long latest(Collection<String> keys, String kind) {
        return ends(keys, kind).mapToLong(IdClaims::millis).max().orElse(0);
    }

    private static long millis(Matcher end) {
        return Long.parseLong(end.group(3));
    }

    private static List<String> claimsOf(List<String> keys, String job) {
        String end = "." + RunLedger.digest(job) + "." + CLAIM;
        return keys.stream()
                .filter(key -> key.endsWith(end))
                .map(key -> key.substring(0, key.length() - CLAIM.length()))
                .toList();
    }

    private List<Spellings> spellings() throws IOException {
        List<Spellings> names = new ArrayList<>();
        for (TrackedSink table : tables) {
            names.add(ledger.spellingsOf(table));
        }
        return names;
    }

    private static String digest(Spellings table) {
        return RunLedger.digest(table.full());
    }

    private String line(TrackedSink table, String mark) throws IOException {
        return mark.isEmpty() ? "" : digest(ledger.spellingsOf(table)) + " " + mark + "\n";
    }

    private String emptied(TrackedSink table) throws IOException {
        return PREFIX + digest(ledger.spellingsOf(table)) + "." + EMPTIED;
    }

    private static String ofId(String id) {
        return PREFIX + RunLedger.digest(id) + ".";
    }

    private static String ofJob(String id, String job) {
        return ofId(id) + RunLedger.digest(job) + ".";
    }

    private static String taken(String id, TrackedSink table) {
        return "Another run with the id " + id + " is writing to " + table.target() + ". " + WAY_ON;
    }
}
