package io.rondo.web;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.config.UserHome;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.log.StartupWait;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.base.text.ShellWords;
import io.rondo.command.DaemonCommand;
import io.rondo.command.DaemonKind;
import io.rondo.dfs.client.RemoteStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;
import org.slf4j.LoggerFactory;

/** {@code bin/web}: serves the pages and WebHDFS. */
public final class WebCommand extends DaemonCommand {
    public WebCommand() {
        super(
                DaemonKind.WEB,
                "Serves pages about jobs, queues, workers, the store and its files until stopped,"
                        + " and the reading operations of WebHDFS under"
                        + " /webhdfs/v1/. Callers show their certificate. On loopback without certificates "
                        + "they show the token of the file that it names, which curl -H @FILE does; "
                        + "browsers ask for"
                        + " it as a password, of any user.");
    }

    public static void main(String[] args) {
        new WebCommand().start(args);
    }

    @Override
    protected Options options() {
        return super.options().addOption(option("cluster", "ADDRESS", "host:port of a master, or several with commas"));
    }

    @Override
    protected Map<String, String> given(CommandLine line) {
        Map<String, String> given = new HashMap<>(super.given(line));
        if (line.hasOption("cluster")) {
            given.put(SettingKey.CLUSTER.key(), line.getOptionValue("cluster"));
        }
        return given;
    }

    @Override
    protected String serve(CommandLine line, Settings settings, Closer closer) {
        if (!settings.has(SettingKey.CLUSTER)) {
            throw RondoException.retryable(
                    ErrorCode.NO_CLUSTER, "Name the cluster with --cluster host:port, or set rondo.cluster.");
        }
        Address bind = bind(line, settings);
        if (Secrets.named(settings)
                .filter(Secrets::hasBundle)
                .isEmpty()) { // a minicluster leaves its secret when it has started
            Secrets.requireLoopback(bind.host());
            new StartupWait(LoggerFactory.getLogger(WebCommand.class), "a master")
                    .retrying(() -> RemoteStore.open(PeerRole.CLIENT, settings.text(SettingKey.CLUSTER), settings)
                            .mustAnswer())
                    .close();
        }
        WebService web = new WebService(bind, settings, closer);
        if (!web.token().isEmpty()) {
            Path file = leave(web.token(), web.address());
            System.out.println("curl -H " + ShellWords.quoted("@" + file) + " "
                    + ShellWords.quoted(web.url() + "webhdfs/v1/?op=LISTSTATUS"));
        }
        monitor(web.monitored());
        return web.url();
    }

    /** Writes the token to a file that only its owner may read, in the form of the header that callers must send. */
    private static Path leave(String token, Address address) {
        Path file = UserHome.directory().resolve("web").resolve(address.host() + "_" + address.port());
        try {
            Files.createDirectories(file.getParent());
            Files.deleteIfExists(file);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            return Files.writeString(file, "Authorization: Bearer " + token + "\n");
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RESOURCE, "no-token-file", "The token cannot be left in " + file + ": " + e, e);
        }
    }
}
