package io.rondo.engine.planned.job;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.HiddenNames;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns a path of a plan into a URI. A path without a scheme is a file of the client's machine. That is allowed if the
 * job runs on this machine, and refused on other clusters, whose workers cannot read it.
 *
 * @param local whether the job runs in this process
 * @param masters of the cluster: the address in {@code rondo://host:port/path} must be one of them
 * @param sameMachine whether all tasks run on this machine
 */
public record PathResolution(boolean local, List<Address> masters, boolean sameMachine) {
    /** All schemes here need a slash after the colon, so a file name such as {@code log:12.txt} is not a URI. */
    private static final Pattern URI =
            Pattern.compile("(rondo|file|hdfs):.*|[a-zA-Z][a-zA-Z0-9+.-]+:/.*", Pattern.DOTALL);

    private static final Pattern WITH_HOST = Pattern.compile("(rondo|file)://([^/]*)(/.*)?", Pattern.DOTALL);

    /** As many as Linux follows. */
    private static final int MAX_LINKS = 40;

    private static final String OTHER_WAYS = ", or write file:/… for a directory that every worker sees."
            + " Your own minicluster takes plain paths with --cluster mini.";

    public PathResolution {
        masters = List.copyOf(masters);
    }

    public PathResolution(boolean local, List<Address> masters) {
        this(local, masters, local);
    }

    /** For a cluster whose address no path contains. */
    public PathResolution(boolean local) {
        this(local, List.of());
    }

    public String uri(String path) {
        if (path.isEmpty()) {
            throw RondoException.user("path-empty", "A path is empty. Check the job's arguments.");
        }
        if (path.matches("(?s)rondo:[^/].*")) {
            String name = path.substring("rondo:".length());
            throw RondoException.user(
                    ErrorCode.BAD_PATH,
                    "A job's path in the store begins with rondo:/, and " + path + " does not. Write rondo:/" + name
                            + ", or rondo:/user/NAME/" + name + " for a home directory.");
        }
        if (URI.matcher(path).matches()) {
            int colon = path.indexOf(':');
            return stripSlash(withoutHost(path.substring(0, colon).toLowerCase(Locale.ROOT) + path.substring(colon)));
        }
        if (!sameMachine) {
            String stored = ShellWords.quoted("rondo:/" + name(path));
            throw RondoException.user(
                    "path-local",
                    "The path " + path
                            + " is a file of this machine, which the cluster's workers do not see. Put an input"
                            + " into the store with: bin/fs -put " + ShellWords.path(path) + " " + stored
                            + " and use " + stored
                            + OTHER_WAYS);
        }
        return stripSlash(Path.of(path).toAbsolutePath().normalize().toUri().toString());
    }

    /**
     * Like {@link #uri}, for a path that a job writes. A symbolic link stands for its target, since a rename would replace
     * the link. So all names of an output share its reservation and its list of loads.
     */
    public String outputUri(String path) {
        if (!sameMachine && !path.isEmpty() && !URI.matcher(path).matches()) {
            String stored = ShellWords.quoted("rondo:/" + name(path));
            throw RondoException.user(
                    "path-local",
                    "The output " + path + " is on this machine, where the cluster's workers cannot write. Write to "
                            + stored + " and fetch the result with: bin/fs -get " + stored + " " + ShellWords.path(path)
                            + OTHER_WAYS);
        }
        String uri = uri(path);
        return uri.startsWith("file:") && Files.isSymbolicLink(LocalStorage.path(uri)) ? followed(uri) : uri;
    }

    private static String followed(String uri) {
        Path link = LocalStorage.path(uri);
        if (Files.exists(link) && !Files.isDirectory(link) && !Files.isRegularFile(link)) {
            return uri; // as /dev/stdout, whose target has no path
        } else if (Files.exists(LocalStorage.path(HiddenNames.beside(uri) + HiddenNames.RESERVED))) {
            return uri; // a dead run has reserved the link itself, and its recovery must find that
        }
        String target;
        try {
            target = stripSlash(targetOf(link).toUri().toString());
        } catch (IOException e) {
            throw RondoException.user(
                    "output-unusable",
                    "The output " + link + " is a symbolic link that cannot be followed: " + e.getMessage() + ".",
                    e);
        }
        Path loads = LocalStorage.path(HiddenNames.beside(uri) + HiddenNames.IDS);
        if (Files.exists(loads, LinkOption.NOFOLLOW_LINKS)) { // the output was moved, and the link left in its place
            throw RondoException.user(
                    "output-unusable",
                    "The output " + link + " is a symbolic link, and its list of loads " + loads + " lies beside the"
                            + " link, where a retry would not find it. Move that list to "
                            + LocalStorage.path(HiddenNames.beside(target) + HiddenNames.IDS)
                            + ", or remove it if it is not about that output.");
        }
        return target;
    }

    /** The last target need not exist, since the job makes it. Its directory must, or a disk may not be mounted. */
    private static Path targetOf(Path link) throws IOException {
        Path path = link;
        for (int links = 0; !Files.exists(path) && Files.isSymbolicLink(path); links++) {
            if (links == MAX_LINKS) {
                throw new IOException("it leads to a loop of links");
            }
            try {
                Files.readAttributes(path, BasicFileAttributes.class);
            } catch (AccessDeniedException e) { // as for another user's link in /tmp, under fs.protected_symlinks
                throw new IOException("the system does not let this user follow it", e);
            } catch (FileSystemException leadsNowhere) {
                // The job makes the target, or the loop is found.
            }
            path = path.resolveSibling(Files.readSymbolicLink(path));
        }
        if (Files.exists(path)) {
            return path.toRealPath();
        } else if (!Files.isDirectory(path.getParent())) {
            throw new IOException("there is no directory " + path.getParent() + ". Make or mount it");
        }
        return path.getParent().toRealPath().resolve(path.getFileName());
    }

    /** Removes the host. It must be this host for files and this cluster for the store. */
    private String withoutHost(String uri) {
        Matcher parts = WITH_HOST.matcher(uri);
        if (!parts.matches()) {
            return uri;
        }
        String host = parts.group(2);
        String rest = parts.group(3) == null ? "/" : parts.group(3);
        if (parts.group(1).equals("file")) {
            if (!host.isEmpty() && !host.equalsIgnoreCase("localhost")) {
                throw RondoException.user(
                        "other-host",
                        "The path " + uri + " names a file of the machine " + host
                                + ". Tasks on other machines cannot read it: write file:" + rest
                                + " for a directory that every worker sees, or put it into the store with bin/fs -put.");
            }
            return "file://" + rest;
        }
        if (!host.isEmpty() && host.indexOf(':') < 0) {
            throw RondoException.user(
                    ErrorCode.BAD_PATH,
                    "The path " + uri + " begins with the address of a cluster, which is host:port, and " + host
                            + " is not one. A path in the store has one slash: rondo:/" + host
                            + (rest.equals("/") ? "" : rest) + ".");
        }
        if (!host.isEmpty() && Arrays.stream(host.split(",")).noneMatch(this::isMaster)) {
            throw RondoException.user(
                    "other-cluster",
                    "The path " + uri + " is on the cluster " + host + ", and the job runs "
                            + (masters.isEmpty() ? "in this process" : "on " + masters)
                            + ". Run it there with --cluster " + ShellWords.quoted(host)
                            + ", or copy the data with bin/fs -cp.");
        }
        return "rondo:" + rest;
    }

    private boolean isMaster(String address) {
        try {
            return masters.stream().anyMatch(Address.parse(address)::isSameAs);
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }

    private static String name(String path) {
        Path name = Path.of(path).getFileName();
        return name == null ? "" : name.toString();
    }

    /** Path.toUri ends with a slash only if the directory exists, so the slash is removed. */
    private static String stripSlash(String uri) {
        return uri.endsWith("/") && !uri.endsWith(":/") && !uri.endsWith("//")
                ? uri.substring(0, uri.length() - 1)
                : uri;
    }
}
