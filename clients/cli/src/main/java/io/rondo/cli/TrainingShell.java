package io.rondo.cli;

import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ThreadCluster;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Stream;

/** Like {@link TrainingRun}, for the class archive of {@code bin/fs}. */
final class TrainingShell {
    private TrainingShell() {}

    /** @param args the shell's main class, which is in an integration, and the directory to work in */
    public static void main(String[] args)
            throws GeneralSecurityException, IOException, InterruptedException, ReflectiveOperationException {
        Method execute = Class.forName(args[0]).getMethod("execute", String[].class);
        Path file = Files.writeString(Path.of(args[1], "in"), "some words\n");
        Path tree = Files.createDirectory(Path.of(args[1], "tree"));
        Files.copy(file, tree.resolve("one"));
        Files.copy(file, tree.resolve("other"));
        int exit = 0;
        try (ThreadCluster cluster = ThreadCluster.start(MiniClusterSettings.small())) {
            for (List<String> command : List.of(
                    List.of("-put", file.toString(), "/"),
                    List.of("-ls", "/"),
                    List.of("-cat", "/i*"),
                    List.of("-get", "/in", file + ".copy"),
                    List.of("-put", tree.toString(), "/"),
                    List.of("-get", "/tree", tree + ".copy"),
                    List.of("-rm", "/in"))) {
                Stream<String> words = Stream.concat(Stream.of("--cluster", cluster.addresses()), command.stream());
                exit |= (int) execute.invoke(null, (Object) words.toArray(String[]::new));
            }
        }
        TrainingRun.shakeHands(Path.of(args[1], "authority"));
        System.exit(exit);
    }
}
