package io.rondo.commit.run;

import io.rondo.base.time.Clock;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.io.ServerLedger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The ledgers of a job's tables, through which a run is found from its targets alone. A run that writes no directory has
 * its place in one of them. Each other ledger gets a link, {@code run.link.ID}, with the time and the URI of the place.
 *
 * <p>A ledger that fails is passed over: if its table cannot be written either, the reservation says why. For one thread.
 */
final class Ledgers {
    /** Begins the keys of links, and of the entries of places. */
    static final String RUNS = "run.";

    private static final String LINK = RUNS + "link.";
    private static final Pattern LINKED = Pattern.compile("(?s)([0-9]{1,18}) (.+)");

    private final List<RunLedger> ledgers = new ArrayList<>();
    private final Clock clock;
    private Optional<String> failure = Optional.empty();

    private interface Step {
        void run() throws IOException;
    }

    /** Has no ledger. */
    Ledgers(Clock clock) {
        this.clock = clock;
    }

    /** Ledgers among files come first, since a job that lacks a database's password can still reach a place there. */
    Ledgers(Sinks program, Collection<Participant> sinks, RunSites sites, boolean create) {
        this(sites.clock());
        JobStorages.Use storages = sites.useStorages();
        try (storages) {
            sinks.forEach(sink ->
                    attempt(() -> program.call(() -> sink.ledger(create)).ifPresent(ledgers::add)));
        }
        ledgers.sort(Comparator.comparing(ledger -> ledger.site().isEmpty()));
    }

    private void attempt(Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            failure = Optional.of(RunOutputs.reason(e));
        } catch (LinkageError e) {
            failure = Optional.of(e.toString());
        }
    }

    /** Throws if a ledger was passed over. */
    List<RunLedger> all() throws IOException {
        if (failure.isPresent()) {
            throw new IOException(failure.get());
        }
        return ledgers;
    }

    /** Why a ledger was passed over, as a clause. */
    Optional<String> failure() {
        return failure;
    }

    /** Makes a place in the first ledger that takes one, and holds it. */
    Optional<RunPlace> makePlace() {
        List<RunPlace> made = new ArrayList<>();
        for (int i = 0; i < ledgers.size() && made.isEmpty(); i++) {
            Optional<RunLedger.Site> site = ledgers.get(i).site();
            if (site.isPresent()) {
                attempt(() -> made.add(
                        RunSites.makeBeside(site.get().storage(), site.get().uri(), clock)));
            } else if (ledgers.get(i) instanceof ServerLedger server) {
                attempt(() -> made.add(LedgerPlace.make(server, clock)));
            }
        }
        return made.stream().findFirst();
    }

    /** The URIs of the places that the ledgers have or link to. Removes the links that nobody has followed in time. */
    Set<String> runs() {
        Set<String> places = new LinkedHashSet<>();
        ledgers.forEach(ledger -> attempt(() -> addRuns(ledger, places)));
        return places;
    }

    private void addRuns(RunLedger ledger, Set<String> places) throws IOException {
        List<String> keys = ledger.keys(RUNS);
        Optional<RunLedger.Site> site = ledger.site();
        if (site.isPresent()) {
            String uri = site.get().uri();
            RunSites.in(site.get().storage(), uri.substring(0, uri.lastIndexOf('/') + 1), clock).stream()
                    .map(RunPlace::uri)
                    .filter(place -> at(ledger, place).isPresent())
                    .forEach(places::add);
        } else if (ledger instanceof ServerLedger server) {
            LedgerPlace.among(keys, server, clock).forEach(place -> places.add(place.uri()));
        }
        for (String key : keys) {
            Matcher link = LINKED.matcher(key.startsWith(LINK) ? ledger.get(key).orElse("") : "");
            if (link.matches() && RunPlace.isUri(link.group(2))) {
                places.add(link.group(2));
                if (clock.millis() - Long.parseLong(link.group(1)) > RunLedger.RETENTION.toMillis()) {
                    ledger.remove(List.of(key));
                }
            }
        }
    }

    /** Empty unless the URI of a place leads into one of the ledgers. */
    Optional<RunPlace> at(String uri) {
        return !RunPlace.isUri(uri)
                ? Optional.empty()
                : ledgers.stream().flatMap(ledger -> at(ledger, uri).stream()).findFirst();
    }

    private Optional<RunPlace> at(RunLedger ledger, String uri) {
        if (ledger.site().isEmpty() && ledger instanceof ServerLedger server) {
            return LedgerPlace.at(uri, server, clock);
        }
        return ledger.site()
                .filter(site -> uri.equals(HiddenNames.beside(site.uri()) + RunPlace.RUN + RunPlace.idIn(uri)))
                .map(site -> RunSites.at(site.storage(), uri, clock));
    }

    /** The URIs of the ledgers that lie among files. */
    Stream<String> sites() {
        return ledgers.stream().flatMap(ledger -> ledger.site().stream()).map(RunLedger.Site::uri);
    }

    void link(String place) {
        others(place)
                .forEach(
                        ledger -> attempt(() -> ledger.put(LINK + RunPlace.idIn(place), clock.millis() + " " + place)));
    }

    void unlink(String place) {
        others(place).forEach(ledger -> attempt(() -> ledger.remove(List.of(LINK + RunPlace.idIn(place)))));
    }

    private Stream<RunLedger> others(String place) {
        return ledgers.stream().filter(ledger -> at(ledger, place).isEmpty());
    }
}
