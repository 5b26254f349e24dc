package io.rondo.cli.copy;

import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The source, the target and the options of a copy, which the command passes on to its program. */
public final class CopyArguments extends OptionValues {
    private final String from;
    private final String to;

    public CopyArguments(String from, String to, List<String> options) {
        super(options);
        this.from = from;
        this.to = to;
    }

    public String from() {
        return from;
    }

    public String to() {
        return to;
    }

    /** For tasks in other processes, which have other working directories. */
    public CopyArguments withAbsoluteFiles() {
        return new CopyArguments(absolute(from), absolute(to), options());
    }

    public CopyArguments overwriting() {
        return new CopyArguments(
                from,
                to,
                Stream.concat(options().stream(), Stream.of("--overwrite=")).toList());
    }

    private static String absolute(String place) {
        return place.replaceFirst(
                "^jdbc:sqlite:(file:)?+(?![/:])",
                "$0" + Matcher.quoteReplacement(Path.of("").toAbsolutePath() + "/"));
    }

    /** The part of each file that is copied; empty to find it. */
    String part() {
        return one("json-path").or(() -> one("sheet")).orElse("");
    }

    /** The settings by which a target knows a copy of files again. The job's arguments depend on what the target has. */
    public Map<String, String> ofLoad() {
        return Location.isAddress(from)
                ? Map.of()
                : Map.of(
                        JobPlan.LOAD_PARAMETERS,
                        part(),
                        JobPlan.LOAD_CODE,
                        Stream.of("type", "time-zone", "from-format", "format")
                                .map(this::all)
                                .toList()
                                .toString());
    }

    /** Empty for files. */
    Optional<Tables> source() {
        return tables(from, "from-");
    }

    /** Empty for files. */
    Optional<Tables> target() {
        boolean ofFiles = !Location.isAddress(from);
        return tables(to, "to-")
                .map(tables -> has("time-zone")
                        ? tables.loading(timeZone().orElseThrow(), ofFiles)
                        : tables.loadingAsFound(timeZone(), ofFiles));
    }

    /** Empty if it is in doubt. The arguments of a survey's job name any zone but UTC. */
    Optional<ZoneId> timeZone() {
        return Optional.of(one("time-zone").or(() -> one("found-zone")).orElse("UTC"))
                .filter(name -> !name.isEmpty())
                .map(name -> ZoneId.of(name).normalized());
    }

    /** Whether a time without a zone may be another instant than in UTC. */
    boolean shiftsTimes() {
        return !timeZone().equals(Optional.of(ZoneOffset.UTC));
    }

    /** Whether the target is a database that has types for times. */
    public boolean hasServer() {
        return to.startsWith(Location.JDBC) && !to.startsWith("jdbc:sqlite:");
    }

    /** Whether the source and the target are databases of one kind. */
    boolean hasOneKind() {
        return from.startsWith(Location.JDBC)
                && to.startsWith(from.substring(0, from.indexOf(':', Location.JDBC.length()) + 1));
    }

    /** Whether the copy keeps a mirror. */
    public boolean mirrors() {
        return from.startsWith(Location.JDBC) && has("incremental");
    }

    boolean keepsDeleted() {
        return has("keep-deleted");
    }

    /** A region or an offset. Systems disagree on what names such as CET and UTC+2 mean. */
    public static Optional<ZoneId> zone(String name) {
        try {
            return Optional.of(ZoneId.of(name).normalized()).filter(any -> name.matches("UTC|[+-].*|.*/.*"));
        } catch (DateTimeException unknown) {
            return Optional.empty();
        }
    }

    /** The columns whose types {@code --type} chooses. */
    Set<String> declared(Table table) {
        Set<String> named = pairs("type").keySet();
        return named.contains("*")
                ? Set.copyOf(table.schema().names())
                : named.stream().flatMap(name -> column(table, name).stream()).collect(Collectors.toSet());
    }

    /** The table's column that an option names, as {@code COLUMN} or as {@code TABLE.COLUMN}. */
    static Optional<String> column(Table table, String named) {
        return table.schema().names().stream()
                .filter(name -> named.equals(name) || named.equals(table.name() + "." + name))
                .findFirst();
    }
}
