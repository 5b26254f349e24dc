package io.rondo.cli;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.cli.copy.OptionValues;
import io.rondo.cli.copy.Survey;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.command.Printout;
import io.rondo.command.SettingOptions;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.formats.preview.FileFormat;
import io.rondo.formats.preview.Preview;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Tables;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code bin/show}: prints what files hold, and a record that reads them. */
final class ShowCommand extends Command {
    private static final int USUAL_ROWS = 10;
    private static final int MAX_ROWS = 1_000_000;
    static final int MAX_SAMPLE = 100_000_000;

    private static final String FORMATS =
            Stream.of(FileFormat.values()).map(FileFormat::word).collect(Collectors.joining("|"));

    ShowCommand() {
        super("show", "PATH | URL [TABLE]", """
                Prints the format, the columns and the first rows of a file, a directory or a pattern, and a Java
                record that reads them. PATH is written as for a job; only rondo:/… needs a cluster.
                -D rondo.csv=… and -D rondo.input-compression=… settle what is not found by itself.
                For a JDBC URL, or iceberg: and a catalog's URI, it lists the tables or shows one.""");
    }

    public static void main(String[] args) {
        new ShowCommand().start(args);
    }

    @Override
    protected Options options() {
        return ofTables()
                .addOption(option(
                        "cluster",
                        "ADDRESS",
                        "host:port of a master, several with commas, or mini for your running minicluster"))
                .addOption(SettingOptions.option())
                .addOption(option("format", FORMATS, "the format, in place of the one that is found"))
                .addOption(option(
                        "libjars",
                        "JARS",
                        "the jars of a JDBC driver or of another of Hadoop's file systems, separated by commas"))
                .addOption(option("rows", "N", "how many rows to print; " + USUAL_ROWS + " by default"))
                .addOption(option(
                        "sample",
                        "N",
                        "from how many rows of CSV or JSON the types are guessed; by default up to "
                                + Preview.USUAL_ROWS_TO_GUESS))
                .addOption(option("sheet", "NAME", "a workbook's sheet, table or range; the first sheet by default"))
                .addOption(option(
                        "json-path",
                        "PATH",
                        "the rows of a JSON document, such as data.items; . for the whole as one row"));
    }

    @Override
    protected ExitCode run(CommandLine line) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (FetchedFiles fetched = new FetchedFiles();
                URLClassLoader loader = LoadedProgram.classLoader(fetched.of(line, "libjars"), before)) {
            thread.setContextClassLoader(loader);
            return show(line);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static Options ofTables() {
        return CopyOptions.ofCatalog().addOptions(CopyOptions.ofSide("", "URL"));
    }

    private static Printout showTables(CommandLine line) {
        List<String> words = line.getArgList();
        if (words.size() > 2) {
            throw new UsageException("Name a URL, and at most one table.", null);
        }
        int rows = number(line, "rows", USUAL_ROWS, 0, MAX_ROWS);
        CopyOptions.requireNamespace(line, words.get(0), "schema");
        Tables tables = new OptionValues(CopyOptions.words(line, ofTables()))
                .tables(words.get(0), "")
                .orElseThrow();
        var report = new TableReport(tables);
        try (RemoteStore remote = line.hasOption("cluster") ? ClusterCommand.openStore(line) : null) {
            JobStorages.Use files =
                    JobStorages.use((remote == null ? Storages.withoutStore() : new Storages(remote.store()))::of);
            try (files) {
                return Survey.orRefuse(
                        "input-unreadable",
                        "Cannot read " + tables,
                        () -> words.size() == 1 ? report.ofAll() : report.of(words.get(1), rows));
            }
        }
    }

    private ExitCode show(CommandLine line) {
        line.getArgList().stream().limit(1).forEach(CopyOptions::requireJdbcPrefix);
        boolean hasTables = !line.getArgList().isEmpty()
                && Location.isAddress(line.getArgList().get(0));
        CopyOptions.onlyIf(line, !hasTables, "files", "format", "sample", "sheet", "json-path");
        CopyOptions.onlyIf(
                line,
                hasTables,
                "a URL",
                ofTables().getOptions().stream().map(Option::getLongOpt).toArray(String[]::new));
        if (hasTables) {
            return print(showTables(line));
        }
        Settings settings = SettingOptions.with(SettingOptions.given(line));
        if (line.getArgList().size() != 1) {
            throw new UsageException("Name one file, directory or pattern. Put a pattern in quotes.", null);
        }
        Preview.Request request = new Preview.Request(
                line.getArgList().get(0),
                Optional.ofNullable(line.getOptionValue("format")).map(ShowCommand::format),
                settings.text(SettingKey.CSV),
                number(line, "rows", USUAL_ROWS, 0, MAX_ROWS),
                line.hasOption("sample")
                        ? OptionalInt.of(number(line, "sample", 0, 1, MAX_SAMPLE))
                        : OptionalInt.empty(),
                line.getOptionValue("json-path", line.getOptionValue("sheet", "")));
        if (!request.path().matches("(?is)(.*,)?rondo:.*")) {
            return print(show(request, settings, Storages.withoutStore(), List.of()));
        }
        try (RemoteStore remote = ClusterCommand.openStore(line)) {
            return print(show(request, settings, new Storages(remote.store()), remote.addresses()));
        }
    }

    static FileFormat format(String word) {
        return Stream.of(FileFormat.values())
                .filter(format -> format.word().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new UsageException("--format takes " + FORMATS + ", not " + word + ".", null));
    }

    private static Printout show(Preview.Request request, Settings settings, Storages storages, List<Address> masters) {
        try {
            List<FileSlice> files = WholeFiles.of(
                    Text.lines(request.path()),
                    settings.jobSettings(),
                    storages::of,
                    new PathResolution(true, masters)::uri);
            List<FileSlice> filled = new ArrayList<>(files);
            filled.removeIf(file -> file.fileLength() == 0);
            PreviewReport report = new PreviewReport(request.path(), files);
            if (filled.isEmpty()) {
                for (FileSlice file : files) { // a pipe has no length either, and is refused here
                    var storage = storages.of(file.uri());
                    storage.blocks(storage.stat(file.uri()).orElseThrow());
                }
                return report.ofNothing();
            }
            return report.of(
                    Preview.of(filled, slice -> storages.of(slice.uri()).open(slice), request));
        } catch (IllegalPlan e) {
            throw new UsageException(e.getMessage(), e);
        } catch (IOException e) {
            String message = e instanceof UnreadableInput
                    ? e.getMessage()
                    : "The input " + request.path() + " cannot be read: " + e;
            throw new RondoException(ErrorKind.USER, "input-unreadable", message, e);
        } catch (OutOfMemoryError e) {
            throw new UsageException(
                    "The rows do not fit into memory. Ask for fewer with --sample and --rows, or give Java more, as with"
                            + " RONDO_JAVA_OPTS=-Xmx4g.",
                    null);
        }
    }
}
