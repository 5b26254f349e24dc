package io.rondo.engine.recorded.pipe;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Prepares the working directory of one command. It has the job's files, and links to all else in this process's
 * directory, so that relative paths work without a cluster. What a command creates there disturbs no other task.
 */
final class CommandDirectory {
    private static final long MAX_COPIED_BYTES = 1 << 20;

    private static final int MAX_FIRST_LINE = 256;

    private CommandDirectory() {}

    /**
     * Small files and programs are copied: a job's file is not executable and must not be changed, and Python seeks a
     * script's modules beside the target of a link. Others are linked.
     */
    static void fill(Path directory, Map<String, Path> files) throws IOException {
        for (Map.Entry<String, Path> file : files.entrySet()) {
            Path source = file.getValue().toAbsolutePath();
            Path target = directory.resolve(file.getKey());
            Files.createDirectories(target.getParent());
            if (Files.isRegularFile(source) && (Files.size(source) <= MAX_COPIED_BYTES || lacksPermission(source))) {
                Files.copy(source, target);
                target.toFile().setExecutable(true);
            } else {
                Files.createSymbolicLink(target, source);
            }
        }
        File[] others = new File("").getAbsoluteFile().listFiles();
        for (File other : others == null ? new File[0] : others) {
            try {
                Files.createSymbolicLink(directory.resolve(other.getName()), other.toPath());
            } catch (FileAlreadyExistsException | InvalidPathException e) {
                // A file of the job has this name, or Java cannot spell it.
            }
        }
    }

    /** Whether a file is a script or a program of Linux, but not executable. */
    private static boolean lacksPermission(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
            return (start.startsWith("#!") || start.equals("\u007fELF")) && !Files.isExecutable(file);
        }
    }

    /**
     * The process of a command. The directory is last on its {@code PATH}, so that no stray file replaces a tool.
     *
     * @param shipped the names of the job's files, which do come first for the command's own program
     */
    static ProcessBuilder process(TaskCommand command, Path directory, Set<String> shipped) throws CommandFailed {
        ProcessBuilder process = new ProcessBuilder().directory(directory.toFile());
        Map<String, String> environment = process.environment();
        environment.putAll(command.environment());
        String path = environment.getOrDefault("PATH", "/usr/bin:/bin") + File.pathSeparator + directory;
        environment.put("PATH", path);
        environment.put("PWD", directory.toString());

        List<String> words = new ArrayList<>(command.words());
        String program = words.get(0);
        Path found = find(shipped.contains(program) ? "./" + program : program, directory, path)
                .orElseThrow(() -> new CommandFailed("The command " + command + " cannot start: " + program
                        + " is no executable file among the job's files or on the PATH of the task's machine. "
                        + RunningCommand.HOW_TO_SHIP));
        words.set(0, found.toString());
        return process.command(words);
    }

    /** A script that the command names, among the job's files or by its path, whose line with #! ends with CRLF. */
    static Optional<String> scriptOfWindows(TaskCommand command, Map<String, Path> files) {
        return Stream.of(command.text().split("[\\s;|&()'\"]+"))
                .filter(word -> {
                    Path shipped = files.get(word.replaceFirst("^\\./", ""));
                    File file = shipped == null ? new File(word) : shipped.toFile();
                    return file.isFile() && start(file).matches("(?s)#![^\n]*\r\n.*");
                })
                .findFirst();
    }

    private static String start(File file) {
        try (InputStream in = Files.newInputStream(file.toPath())) {
            return new String(in.readNBytes(MAX_FIRST_LINE), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private static Optional<Path> find(String program, Path directory, String path) {
        List<String> places = program.contains("/") ? List.of("") : List.of(path.split(File.pathSeparator, -1));
        return places.stream()
                .map(place -> directory.resolve(place).resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
