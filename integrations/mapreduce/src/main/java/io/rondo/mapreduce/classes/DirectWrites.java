package io.rondo.mapreduce.classes;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the tasks that may write into their job's output directory in a way that cannot be redirected. */
public final class DirectWrites {
    private static final Pattern LOCAL =
            Pattern.compile("java\\.io\\.(FileOutputStream|FileWriter|RandomAccessFile)\\.<init>"
                    + "|java\\.io\\.File\\.(mkdirs?|createNewFile|renameTo)|java\\.nio\\.channels\\.FileChannel\\.open"
                    + "|java\\.nio\\.file\\.Files\\.(write\\w*|newBufferedWriter|newOutputStream|create(File|Director\\w+)|copy|move)"
                    + "|java\\.lang\\.(ProcessBuilder\\.start|Runtime\\.exec)|javax\\.imageio\\.ImageIO\\.write"
                    + "|org\\.apache\\.commons\\.io\\.FileUtils\\.(write|copy|move)\\w*");

    private static final Pattern PRINTERS =
            Pattern.compile("java\\.io\\.Print(Writer|Stream)<init>\\(Ljava/(io/File|lang/String);.*");

    private static final Pattern HDFS = Pattern.compile("org\\.apache\\.hadoop\\.hdfs\\.DistributedFileSystem\\..*");

    private DirectWrites() {}

    /** The call by which they may, as a clause, for an output with this scheme. */
    public static Optional<String> in(ProgramCode code, String scheme) {
        List<MethodCode> own = code.own(code.tasks);
        if (scheme.equals("hdfs")) {
            return ProgramCode.call(own, HDFS);
        } else if (!scheme.equals("file") || own.stream().noneMatch(method -> method.asksForOutputPath)) {
            return Optional.empty();
        }
        return ProgramCode.call(own, LOCAL)
                .or(() -> own.stream()
                        .filter(method -> method.calls.stream()
                                .anyMatch(call -> PRINTERS.matcher(call.owner() + call.name() + call.descriptor())
                                        .matches()))
                        .map(method -> method.owner.getName() + " prints to a local file")
                        .findFirst());
    }
}
