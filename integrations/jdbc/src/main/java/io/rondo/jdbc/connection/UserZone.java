package io.rondo.jdbc.connection;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds Java's zone for the {@linkplain SessionZone#USER user's} by its offsets. The name does not suffice: PostgreSQL's
 * {@code UTC+2} lies west of Greenwich, and MariaDB knows its system's zone only as {@code CEST} or the like.
 */
public final class UserZone {
    /** MariaDB converts no time outside of this span. */
    private static final Instant FIRST = Instant.parse("1970-01-02T00:00:00Z");

    private static final Instant LAST = Instant.parse("2038-01-01T00:00:00Z");
    private static final List<Instant> PROBES = Stream.iterate(
                    FIRST, LAST::isAfter, time -> time.plus(Duration.ofDays(45)))
            .toList();

    private final Session session;

    /** The years in which both must agree. Their tables of zones may differ in age, and so in remote years. */
    private final Instant from = Instant.now().minus(Duration.ofDays(3 * 365));

    private final Instant until = Instant.now().plus(Duration.ofDays(365));

    private UserZone(Session session) {
        this.session = session;
    }

    /** Empty if no zone of this JVM has the same clocks. */
    public static Optional<ZoneId> of(Session session) throws SQLException {
        Optional<String> name = session.dialect().zoneUnlessUtc(session);
        return name.isEmpty() ? Optional.of(ZoneOffset.UTC) : new UserZone(session).find(name.get());
    }

    private Optional<ZoneId> find(String name) throws SQLException {
        List<String> names = ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.contains("/")) // --time-zone takes no others
                .sorted()
                .toList();
        for (String id : names) {
            if (id.equalsIgnoreCase(name) && agrees(ZoneId.of(id))) {
                return Optional.of(ZoneId.of(id).normalized());
            }
        }
        List<Integer> offsets = session.dialect().offsetsAt(session, PROBES);
        if (Set.copyOf(offsets).size() == 1) {
            return Optional.of(ZoneOffset.ofTotalSeconds(offsets.get(0)));
        }
        Set<Object> tried = new HashSet<>();
        for (ZoneId zone : names.stream()
                .map(ZoneId::of)
                .filter(zone -> misses(zone, PROBES, offsets).noneMatch(this::isRecent))
                .sorted(Comparator.comparingLong(
                        zone -> misses(zone, PROBES, offsets).count()))
                .toList()) {
            if (tried.add(changes(zone)) && agrees(zone)) {
                return Optional.of(zone.normalized());
            }
        }
        return Optional.empty();
    }

    private boolean isRecent(Instant time) {
        return time.isAfter(from) && time.isBefore(until);
    }

    private boolean agrees(ZoneId zone) throws SQLException {
        List<Instant> times = new ArrayList<>(changes(zone));
        PROBES.stream().filter(this::isRecent).forEach(times::add);
        return misses(zone, times, session.dialect().offsetsAt(session, times))
                .findAny()
                .isEmpty();
    }

    /** The seconds before and after each recent change of its clocks. */
    private List<Instant> changes(ZoneId zone) {
        return Stream.iterate(
                        zone.getRules().nextTransition(from),
                        change -> change != null && isRecent(change.getInstant()),
                        change -> zone.getRules().nextTransition(change.getInstant()))
                .map(ZoneOffsetTransition::getInstant)
                .flatMap(time -> Stream.of(time.minusSeconds(1), time))
                .toList();
    }

    private static Stream<Instant> misses(ZoneId zone, List<Instant> times, List<Integer> offsets) {
        return IntStream.range(0, times.size())
                .filter(i -> zone.getRules().getOffset(times.get(i)).getTotalSeconds() != offsets.get(i))
                .mapToObj(times::get);
    }
}
