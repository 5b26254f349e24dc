package io.rondo.cli;

import static io.rondo.command.Command.option;

import io.rondo.base.text.ShellWords;
import io.rondo.cli.copy.CopyArguments;
import io.rondo.command.Command;
import io.rondo.command.Command.UsageException;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.formats.table.Location;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** The options that say what {@code bin/copy} copies, and which of them go together. */
final class CopyOptions {
    private static final int MAX_CONNECTIONS = 10_000;

    private static final String JDBC_URL =
            "A database is named by its JDBC URL, such as jdbc:postgresql://host/shop?user=ann or jdbc:sqlite:shop.db.";
    private static final byte[] SQLITE_MAGIC = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

    private static final Set<String> PAIRS = Set.of("type", "property", "secret");
    private static final Set<String> LISTS = Set.of("tables", "exclude", "rising");

    /** A comparison ignores these options, so that {@code --compare} can be added to any copy's command. */
    private static final Pattern OF_WRITING =
            Pattern.compile("--(overwrite|replace-rows|append|incremental|rising|trust-cursor|deletes|keep-deleted)=");

    private CopyOptions() {}

    static Options all() {
        return ofCatalog()
                .addOptions(ofSide("from-", "FROM"))
                .addOptions(ofSide("to-", "TO"))
                .addOption(option("tables", "NAMES", "only these tables or views, with commas; * stands for any text"))
                .addOption(option("exclude", "NAMES", "all tables but these"))
                .addOption(option("as", "NAME", "the name of a single table's copy"))
                .addOption(
                        option(
                                "type",
                                "COLUMN=TYPE",
                                "read COLUMN or TABLE.COLUMN as this type, such as String or LocalDate:d/M/yyyy; may be repeated"))
                .addOption(option("overwrite", null, "replace the rows and columns of targets that exist"))
                .addOption(option(
                        "replace-rows", null, "replace the rows of tables, and keep their columns, defaults and keys"))
                .addOption(
                        option(
                                "time-zone",
                                "ZONE",
                                "the zone of times without one, for a database's columns with zones; the database's by default"))
                .addOption(option("append", null, "add to targets that exist"))
                .addOption(option("incremental", "PATH", "copy only what is new, and keep the position at this path"))
                .addOption(
                        option(
                                "rising",
                                "COLUMNS",
                                "for --trust-cursor: the columns that rise with each change of a row, as COLUMN or TABLE.COLUMN"))
                .addOption(option(
                        "trust-cursor",
                        null,
                        "in a mirror: read only the rows whose --rising column has risen, and miss other updates"))
                .addOption(option(
                        "compare",
                        null,
                        "compare the copy with its source row by row, change nothing, and exit with 1 if they differ"))
                .addOption(option(
                        "deletes", null, "in a mirror: delete the rows whose keys the source lacks; the default"))
                .addOption(option("keep-deleted", null, "in a mirror: keep the rows whose keys the source lacks"))
                .addOption(option(
                        "connections",
                        "N",
                        "the most connections to each database; " + Location.USUAL_CONNECTIONS + " by default"))
                .addOption(option("format", "FORMAT", "write files as csv, tsv, json, avro or parquet, the default"))
                .addOption(option("from-format", "FORMAT", "the format of FROM, in place of the one that is found"))
                .addOption(option("sample", "N", "from how many rows of CSV, JSON or a sheet the types are guessed"))
                .addOption(option("sheet", "NAME", "a workbook's sheet, table or range; the first sheet by default"))
                .addOption(option(
                        "json-path",
                        "PATH",
                        "the rows of a JSON document, such as data.items; . for the whole as one row"));
    }

    static Options ofCatalog() {
        return new Options()
                .addOption(option("warehouse", "PATH", "the Iceberg catalog's warehouse"))
                .addOption(option(
                        "property",
                        "KEY=VALUE",
                        "a property of an Iceberg catalog, or its name as name=lake; may be repeated"))
                .addOption(option("secret", "KEY=VARIABLE", "a property whose value is in the environment"));
    }

    static Options ofSide(String side, String place) {
        return new Options()
                .addOption(option(side + "schema", "NAME", "the schema or the Iceberg namespace in " + place))
                .addOption(option(side + "password-env", "VARIABLE", "has the password or token for " + place))
                .addOption(option(side + "password-file", "FILE", "has it in its first line"));
    }

    static List<String> words(CommandLine line, Options among) {
        among.getOptions().stream()
                .filter(one -> one.hasArg() && line.hasOption(one))
                .forEach(one -> requireValues(one.getLongOpt(), line.getOptionValues(one)));
        return Stream.of(line.getOptions())
                .filter(one -> one.hasLongOpt() && among.hasLongOption(one.getLongOpt()))
                .map(one -> "--" + one.getLongOpt() + "=" + valueForTasks(one))
                .toList();
    }

    private static void requireValues(String option, String[] values) {
        if (PAIRS.contains(option)) {
            require(
                    Stream.of(values).allMatch(pair -> pair.indexOf('=') > 0),
                    "--" + option + " takes two words with = between them.");
        } else {
            require(values.length == 1 || LISTS.contains(option), "Give --" + option + " once.");
        }
    }

    static void requireNamespace(CommandLine line, String place, String option) {
        require(
                !place.startsWith(Location.ICEBERG) || line.hasOption(option),
                "Name the Iceberg namespace with --" + option + ".");
    }

    /** Tasks have other working directories. */
    private static String valueForTasks(Option option) {
        return option.getLongOpt().endsWith("password-file")
                ? new File(option.getValue()).getAbsolutePath()
                : option.getValue("");
    }

    static CopyArguments parse(CommandLine line) {
        require(
                line.getArgList().size() == 2 && !line.getArgList().contains(""),
                "Name a source and a target. Put a pattern or a URL in quotes.");
        String from = line.getArgList().get(0);
        String to = line.getArgList().get(1);
        line.getArgList().forEach(CopyOptions::requireJdbcPrefix);
        for (Option one : line.getOptions()) {
            require(
                    !"".equals(one.getValue()),
                    "The value of " + one.getKey() + " is empty."); // as from an unset variable
        }
        Command.number(line, "connections", 0, 1, MAX_CONNECTIONS);
        Command.number(line, "sample", 0, 1, ShowCommand.MAX_SAMPLE);
        Optional.ofNullable(line.getOptionValue("from-format")).ifPresent(ShowCommand::format);
        require(
                !line.hasOption("append") || !(line.hasOption("overwrite") || line.hasOption("incremental")),
                "--append goes with neither --overwrite nor --incremental, which appends new files by itself.");
        require(
                !line.hasOption("overwrite") || !line.hasOption("incremental") || from.startsWith(Location.JDBC),
                "--overwrite goes with --incremental only in a mirror of a database.");
        require(
                line.getArgList().stream()
                        .allMatch(place -> Location.isAddress(place)
                                || Passwords.hiddenIn(place).equals(place)),
                JDBC_URL);
        onlyIf(
                line,
                from.equals(to) || !from.startsWith(Location.ICEBERG) || !to.startsWith(Location.ICEBERG),
                "a copy with one catalog, since both would get it",
                "property",
                "secret");
        onlyIf(
                line,
                Location.isAddress(from),
                "a source with tables",
                "tables",
                "exclude",
                "from-schema",
                "from-password-env",
                "from-password-file");
        onlyIf(line, !Location.isAddress(from), "a source of files", "from-format", "sample", "sheet", "json-path");
        onlyIf(
                line,
                Location.isAddress(to),
                "a target with tables",
                "to-schema",
                "to-password-env",
                "to-password-file",
                "replace-rows");
        require(
                !line.hasOption("replace-rows")
                        || Stream.of("append", "overwrite", "incremental").noneMatch(line::hasOption),
                "--replace-rows goes with none of --append, --overwrite and --incremental.");
        onlyIf(
                line,
                new CopyArguments(from, to, List.of()).hasServer(),
                "a target in PostgreSQL, MariaDB or MySQL",
                "time-zone");
        require(
                CopyArguments.zone(line.getOptionValue("time-zone", "UTC")).isPresent(),
                "--time-zone takes a region such as Europe/Berlin, an offset such as +02:00, or UTC.");
        onlyIf(line, Location.isAddress(from) || Location.isAddress(to), "tables", "as", "connections");
        onlyIf(line, !Location.isAddress(to), "a target of files", "format");
        onlyIf(
                line,
                from.startsWith(Location.ICEBERG) || to.startsWith(Location.ICEBERG),
                "an address that begins with iceberg:",
                "warehouse",
                "property",
                "secret");
        boolean mirrors = from.startsWith(Location.JDBC) && line.hasOption("incremental");
        onlyIf(line, mirrors, "--incremental from a database", "rising", "trust-cursor", "deletes", "keep-deleted");
        require(
                !line.hasOption("deletes") || !line.hasOption("keep-deleted"),
                "Give --deletes or --keep-deleted, not both.");
        require(
                !mirrors || Location.isAddress(to),
                "Rows in files cannot be updated. Copy into Iceberg or a database, or give --overwrite in place of --incremental.");
        require(
                !line.hasOption("trust-cursor") || line.hasOption("rising"),
                "Name the columns that show what has changed, as in --rising updated_at.");
        require(
                !to.startsWith(Location.ICEBERG + Location.JDBC)
                        || line.hasOption("warehouse")
                        || line.hasOption("compare"),
                "Name the directory for new tables with --warehouse.");
        require(
                !from.equals(to)
                        || line.hasOption("as")
                        || !Objects.equals(line.getOptionValue("from-schema"), line.getOptionValue("to-schema")),
                "The source is the target. Choose another, or give --as or --to-schema.");
        requireNamespace(line, from, "from-schema");
        requireNamespace(line, to, "to-schema");
        require(
                !line.hasOption("compare") || !line.hasOption("dry-run"),
                "--compare changes nothing. Leave out --dry-run.");
        return new CopyArguments(
                from,
                to,
                words(line, all()).stream()
                        .filter(word -> !line.hasOption("compare")
                                || !OF_WRITING.matcher(word).lookingAt())
                        .toList());
    }

    /** Such a URL would be taken for a path, and shown with its password. */
    static void requireJdbcPrefix(String place) {
        require(!place.matches("(?is)(postgres(ql)?|mysql|mariadb|sqlite)(\\+\\w+)?:.*"), JDBC_URL);
        require(
                !isOfSqlite(new File(place)),
                "A database of SQLite is named by its URL: " + ShellWords.quoted("jdbc:sqlite:" + place));
    }

    private static boolean isOfSqlite(File file) {
        try (InputStream in = file.isFile() ? new FileInputStream(file) : InputStream.nullInputStream()) {
            return Arrays.equals(SQLITE_MAGIC, in.readNBytes(SQLITE_MAGIC.length));
        } catch (IOException e) {
            return false; // its reader reports that
        }
    }

    /** A cluster stores a job's arguments. */
    static void requireNoSecret(CommandLine line) {
        Stream<String> properties =
                Stream.ofNullable(line.getOptionValues("property")).flatMap(Stream::of);
        require(
                Stream.concat(line.getArgList().stream().filter(Location::isAddress), properties)
                        .allMatch(word ->
                                Passwords.hiddenIn(word).equals(word) && !word.matches("(?is)header\\.[^=]*auth.*")),
                "A password among the arguments would be stored with the job. Give it with --from-password-file, --to-password-file or --secret.");
    }

    static void onlyIf(CommandLine line, boolean applies, String what, String... options) {
        for (String name : options) {
            require(applies || !line.hasOption(name), "--" + name + " is for " + what + ".");
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new UsageException(otherwise, null);
        }
    }
}
