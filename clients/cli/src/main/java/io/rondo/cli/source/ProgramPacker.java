package io.rondo.cli.source;

import io.rondo.base.config.UserHome;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.client.engine.StaleSignatures;
import io.rondo.engine.planned.job.LoadedProgram;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes a temporary jar of a source file, or of a directory of sources or classes, and finds the class to run. The same
 * files give the same bytes, so a cluster stores the jar once. Closing removes it, and another may then be made. Thread-safe.
 */
public final class ProgramPacker implements AutoCloseable {
    /**
     * @param classPath the jar, then the libraries
     * @param arguments the program's own
     */
    public record Packed(List<Path> classPath, String programClass, List<String> arguments) {}

    private static final long CACHE_BYTES = 32 << 20;

    private final boolean quiet;
    private final CompilationCache cache;

    // This packer's monitor guards these three.
    private LocalDirectory directory;
    private boolean repeats;
    private SourceCompiler compiler;

    /** @param quiet whether the compiler's warnings are dropped, and not printed on standard error */
    public ProgramPacker(boolean quiet) {
        this(quiet, UserHome.directory().resolve("compiled"));
    }

    /** @param cache the directory in which compiled sources are kept */
    ProgramPacker(boolean quiet, Path cache) {
        this.quiet = quiet;
        this.cache = new CompilationCache(cache, CACHE_BYTES);
    }

    /** Says that this packer will compile again and again, so that it keeps Rondo's jars open until the process ends. */
    public synchronized void expectEdits() {
        repeats = true;
    }

    /** Whether a program is given in a form that has to be packed. */
    public static boolean accepts(Path program) {
        return program.toString().endsWith(ProgramFiles.SOURCE)
                || (Files.isDirectory(program) && !program.toString().isEmpty());
    }

    /**
     * Throws USER errors that say what to correct.
     *
     * @param words those after the program on the command line; the first may name a class
     */
    public synchronized Packed pack(Path program, List<String> words, List<Path> libraries) {
        try {
            SortedMap<String, Path> entries = entries(program, libraries);
            Path jar = scratch().resolve("program.jar");
            ReproducibleJar.write(entries, jar);
            List<Path> classPath = new ArrayList<>(List.of(jar));
            classPath.addAll(libraries);
            try (URLClassLoader loader =
                    LoadedProgram.classLoader(classPath, Thread.currentThread().getContextClassLoader())) {
                EntryPoints points = new EntryPoints(program, classNames(entries), loader);
                Optional<String> named = words.stream().findFirst().flatMap(points::named);
                if (named.isPresent()) {
                    return new Packed(classPath, named.get(), words.subList(1, words.size()));
                }
                String main = LoadedProgram.mainClass(jar);
                return new Packed(classPath, main == null ? points.only() : main, words);
            }
        } catch (IOException e) {
            throw unreadable(program, e);
        }
    }

    /** The jar, or a temporary copy of it without {@link StaleSignatures}. */
    public synchronized Path loadable(Path jar) {
        if (!StaleSignatures.occurIn(jar)) {
            return jar;
        }
        try {
            Path copy = Files.createTempDirectory(scratch(), "unsigned-").resolve(jar.getFileName());
            StaleSignatures.copyWithout(jar, copy);
            return copy;
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "file-unreadable",
                    "The jar " + jar + " has a library's signature files, and no copy without them can be made: " + e
                            + ". Leave META-INF/*.SF, *.RSA, *.DSA and *.EC out of it.",
                    e);
        }
    }

    /** Only the jar, for a caller that knows the program's class. */
    public synchronized Path jar(Path program, List<Path> libraries) {
        try {
            Path jar = scratch().resolve("program.jar");
            ReproducibleJar.write(entries(program, libraries), jar);
            return jar;
        } catch (IOException e) {
            throw unreadable(program, e);
        }
    }

    private static RondoException unreadable(Path program, IOException e) {
        return new RondoException(ErrorKind.USER, "file-unreadable", "No jar can be made of " + program + ": " + e, e);
    }

    private SortedMap<String, Path> entries(Path program, List<Path> libraries) throws IOException {
        ProgramFiles files = ProgramFiles.of(program);
        SortedMap<String, Path> entries = new TreeMap<>(files.others());
        if (!files.sources().isEmpty()) {
            requireCompiler(program);
            LoadedProgram.classLoader(libraries, null).close(); // explains a damaged jar better than the compiler
            Path classes = Files.createDirectory(scratch().resolve("classes"));
            if (compiler == null) {
                compiler = new SourceCompiler(repeats);
            }
            String printed = compiler.compile(files.sources(), libraries, classes, cache);
            if (!quiet && !printed.isEmpty()) {
                System.err.println(printed);
            }
            entries.putAll(ReproducibleJar.filesOf(classes));
        }
        return entries;
    }

    /**
     * Asked here, since a small runtime lacks even the interfaces that {@link SourceCompiler} is linked with. The JREs
     * of some Linux distributions have the compiler's module, but not the file with which it compiles for an older Java.
     */
    private static void requireCompiler(Path program) {
        Path home = Path.of(System.getProperty("java.home"));
        if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty() || !Files.exists(home.resolve("lib/ct.sym"))) {
            throw RondoException.user(
                    "no-compiler",
                    program + " has to be compiled, and the Java in " + home
                            + " has no compiler. Install a JDK 25 or newer and set JAVA_HOME, or submit a jar.");
        }
    }

    private static List<String> classNames(SortedMap<String, Path> entries) {
        return entries.keySet().stream()
                .filter(name -> name.endsWith(ProgramFiles.CLASS))
                .map(name -> name.substring(0, name.length() - ProgramFiles.CLASS.length()))
                .filter(name -> !name.endsWith("-info"))
                .map(name -> name.replace('/', '.'))
                .toList();
    }

    private Path scratch() {
        if (directory == null) {
            directory = LocalDirectory.make();
        }
        return directory.path();
    }

    @Override
    public synchronized void close() {
        if (directory != null) {
            directory.close();
            directory = null;
        }
    }
}
