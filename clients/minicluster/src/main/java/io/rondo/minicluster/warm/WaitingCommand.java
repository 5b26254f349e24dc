package io.rondo.minicluster.warm;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A script that waits for its command to be run, as {@code /proc} shows it.
 *
 * @param process its directory there
 * @param descriptors those of the script that are to become the command's 0, 1, 2 and perhaps 3
 * @param jvm the command line that it would run, up to the main class
 */
record WaitingCommand(
        Path process,
        List<Path> descriptors,
        List<String> jvm,
        String mainClass,
        List<String> arguments,
        Map<String, String> variables) {

    /** The variables that each shell changes by itself. A warm client takes them on for each command. */
    static final List<String> OF_SHELL = List.of("PWD", "OLDPWD", "SHLVL", "_");

    private static final String SCRIPT = "/bin/lib/hand-over.sh";

    /** Bash, the script and the queue. */
    private static final int BEFORE_JAVA = 3;

    /** Throws if the script is gone, or has words that are not UTF-8. */
    static WaitingCommand of(String request) throws IOException {
        List<Path> open = descriptorsIn(request);
        Path process = open.get(0).getParent().getParent();
        List<String> words = words(process.resolve("cmdline"));
        int main = words.indexOf("-cp") + 2;
        if (main <= BEFORE_JAVA || !words.get(1).endsWith(SCRIPT)) {
            throw new IOException(process + " waits no more");
        }
        Map<String, String> variables = new TreeMap<>();
        for (String variable : words(process.resolve("environ"))) {
            String[] parts = variable.split("=", 2);
            variables.putIfAbsent(parts[0], parts[parts.length - 1]);
        }
        return new WaitingCommand(
                process,
                open.subList(2, open.size()),
                words.subList(BEFORE_JAVA, main),
                words.get(main),
                words.subList(main + 1, words.size()),
                variables);
    }

    private static List<String> words(Path file) throws IOException {
        String[] words = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(Files.readAllBytes(file)))
                .toString()
                .split("\0", -1);
        return Arrays.asList(words).subList(0, words.length - 1);
    }

    /** Throws unless the request's script still waits. */
    static OutputStream openAnswers(String request) throws IOException {
        List<Path> open = descriptorsIn(request);
        Path process = open.get(0).getParent().getParent();
        if (!Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1)
                .contains(SCRIPT)) {
            throw new IOException(process + " waits no more");
        }
        return new FileOutputStream(open.get(0).toFile(), true);
    }

    static Path ordersOf(String request) throws IOException {
        return descriptorsIn(request).get(1);
    }

    private static List<Path> descriptorsIn(String request) throws IOException {
        if (!request.matches("\\d+( \\d+){5,6}")) {
            throw new IOException("no request: " + request);
        }
        List<String> numbers = List.of(request.split(" ", -1));
        return numbers.stream()
                .skip(1)
                .map(number -> Path.of("/proc", numbers.get(0), "fd", number))
                .toList();
    }

    static void say(String line, OutputStream out) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }
}
