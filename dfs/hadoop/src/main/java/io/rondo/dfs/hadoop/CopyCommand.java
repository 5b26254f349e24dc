package io.rondo.dfs.hadoop;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Set;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.shell.Command;
import org.apache.hadoop.fs.shell.CommandFormat;
import org.apache.hadoop.fs.shell.CopyCommandWithMultiThread;
import org.apache.hadoop.fs.shell.PathData;

/**
 * {@code -put}, {@code -get} and {@code -cp}, whose own classes cannot be extended outside their package. Hadoop's code checks
 * the arguments. A {@link TreeCopy} then takes them, unless the result would depend on the order of the files.
 */
final class CopyCommand extends CopyCommandWithMultiThread {
    static final List<String> NAMES = List.of("-put", "-copyFromLocal", "-get", "-copyToLocal", "-cp");

    private static final int THREADS = 8;

    private final Command hadoops;
    private final boolean puts;
    private final List<PathData> sources = new ArrayList<>();
    private TreeCopy.Options options;

    CopyCommand(Command hadoops) {
        this.hadoops = hadoops;
        this.puts = Set.of("put", "copyFromLocal").contains(hadoops.getName());
        setConf(hadoops.getConf());
        setName(hadoops.getName());
    }

    @Override
    public String getUsage() {
        return hadoops.getUsage();
    }

    @Override
    public String getDescription() {
        return hadoops.getDescription().replace("default is 1.", "default is " + THREADS + ".");
    }

    @Override
    protected void processOptions(LinkedList<String> words) throws IOException {
        boolean copies = getName().equals("cp");
        boolean gets = !puts && !copies;
        boolean preserves = copies && takeAttributes(words);
        CommandFormat format = copies
                ? new CommandFormat(2, Integer.MAX_VALUE, "f", "d")
                : puts
                        ? new CommandFormat(1, Integer.MAX_VALUE, "f", "p", "l", "d")
                        : new CommandFormat(1, Integer.MAX_VALUE, "f", "p", "crc", "ignoreCrc");
        format.addOptionWithValue("t");
        format.addOptionWithValue("q");
        format.parse(words);
        setThreadPoolQueueSize(format.getOptValue("q")); // only checks it
        String threads = format.getOptValue("t");
        options = new TreeCopy.Options(
                threads == null ? THREADS : Math.max(1, Integer.parseInt(threads)),
                format.getOpt("f"),
                format.getOpt("d"),
                preserves || format.getOpt("p"));
        setOverwrite(options.overwrite());
        setDirectWrite(options.direct());
        setLazyPersist(format.getOpt("l"));
        setRecursive(true);
        if (!copies) {
            setPreserve(options.preserve());
        }
        if (gets) {
            setWriteChecksum(format.getOpt("crc"));
            setVerifyChecksum(!format.getOpt("ignoreCrc"));
            getLocalDestination(words);
        } else {
            getRemoteDestination(words);
        }
    }

    /** Takes the option {@code -p[topax]} of {@code -cp} out of the words. Returns whether they had it. */
    private boolean takeAttributes(List<String> words) {
        String option = words.stream()
                .takeWhile(word -> !word.equals("--"))
                .filter(word -> word.startsWith("-p"))
                .findFirst()
                .orElse("");
        setPreserve(option.equals("-p"));
        for (int i = "-p".length(); i < option.length(); i++) {
            preserve(FileAttribute.getAttribute(option.charAt(i)));
        }
        return !option.isEmpty() && words.remove(option);
    }

    /** A local source is no pattern. */
    @Override
    protected List<PathData> expandArgument(String argument) throws IOException {
        if (!puts) {
            return super.expandArgument(argument);
        }
        try {
            return List.of(new PathData(new URI(argument), getConf()));
        } catch (URISyntaxException e) {
            return List.of(new PathData(argument, getConf()));
        }
    }

    @Override
    protected void processArguments(LinkedList<PathData> arguments) throws IOException {
        if (puts && arguments.size() == 1 && arguments.getFirst().toString().equals("-")) {
            copyStreamToTarget(System.in, getTargetPath(arguments.getFirst()));
            return;
        }
        super.processArguments(arguments);
        if (sources.size() > 1 && areIndependent(sources)) {
            copyTogether(sources);
            return;
        }
        for (PathData source : sources) {
            if (source.stat.isDirectory() && areIndependent(List.of(source))) {
                copyTogether(List.of(source));
            } else {
                super.processPaths(null, source);
            }
        }
    }

    /** Collects the arguments, which have no parent, once they have passed Hadoop's checks. */
    @Override
    protected void processPaths(PathData parent, PathData... items) throws IOException {
        if (parent == null) {
            sources.addAll(List.of(items));
        } else {
            super.processPaths(parent, items);
        }
    }

    private void copyTogether(List<PathData> some) {
        new TreeCopy(this, options, some.get(0).fs, dst.fs).run(some).forEach(this::displayError);
    }

    /** Whether the sources are in one file system, and no copy touches a source or another copy. */
    private boolean areIndependent(List<PathData> some) {
        URI system = some.get(0).fs.getUri();
        Set<Path> from = new HashSet<>();
        Set<Path> to = new HashSet<>();
        for (PathData source : some) {
            if (source.path.isRoot() || !source.fs.getUri().equals(system)) {
                return false;
            }
            from.add(source.path);
            to.add(pathOfCopy(source));
        }
        return !TreeCopy.mayClash(
                        some.stream().map(source -> source.path.getName()).toList())
                && !anyWithin(from, to)
                && !anyWithin(to, from);
    }

    private static boolean anyWithin(Set<Path> paths, Set<Path> tops) {
        for (Path path : paths) {
            for (Path at = path; at != null; at = at.getParent()) {
                if (tops.contains(at)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The path of {@link #targetOf}, without asking the file system. */
    Path pathOfCopy(PathData argument) {
        boolean into = (dst.exists && dst.stat.isDirectory()) || dst.representsDirectory();
        return into ? ColonNames.child(dst.path, argument.path.getName()) : dst.path;
    }

    PathData targetOf(PathData argument) throws IOException {
        return getTargetPath(argument);
    }

    void copy(PathData source, PathData target) throws IOException {
        processPath(source, target);
    }

    void write(InputStream bytes, PathData target) throws IOException {
        copyStreamToTarget(bytes, target);
    }

    void copyAttributes(PathData source, PathData target) throws IOException {
        preserveAttributes(source, target, false);
    }
}
