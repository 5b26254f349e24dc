package io.rondo.engine.data.bytecode;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The bytecode of a loaded class. It comes from the jar or directory that the class names as its source: a loader that
 * is asked for a resource may answer with another version of it. The file counts only if it is {@linkplain LoadedFiles
 * still the one that was loaded}.
 *
 * <p>A class that was adapted to the present API differs from its file only in its references to that API, whose
 * methods the file names in vain or which are abstract, so that nothing is concluded from them.
 */
public final class ClassFile {
    private static final ClassValue<Optional<ClassFile>> FILES = new ByClass<>(type -> {
        try {
            byte[] bytes = bytesOf(type);
            return bytes == null ? Optional.empty() : Optional.of(parse(bytes));
        } catch (IOException | URISyntaxException | RuntimeException unreadableOrTooNew) {
            return Optional.empty();
        }
    });

    // Tags of constants, from section 4.4 of the JVM specification.
    private static final int CLASS = 7;
    private static final int METHOD_OF_CLASS = 10;

    private final ClassReader reader;
    private final Map<String, MethodNode> decoded = new HashMap<>();
    private List<MethodNode> all;

    private ClassFile(ClassReader reader) {
        this.reader = reader;
    }

    /** Empty for classes of the JDK, for those that others make at run time, and if the file is unreadable or may have changed. */
    public static Optional<ClassFile> of(Class<?> type) {
        return FILES.get(type);
    }

    /** As {@link #method}. Empty if the class itself does not declare the method, or has no file. */
    public static Optional<MethodNode> methodOf(Class<?> type, String name, String descriptor) {
        return of(type).map(file -> file.method(name, descriptor));
    }

    static Optional<MethodNode> methodOf(Method method) {
        return methodOf(method.getDeclaringClass(), method.getName(), Type.getMethodDescriptor(method));
    }

    /** For bytes from elsewhere. Throws {@link IllegalArgumentException} if their version is too new. */
    public static ClassFile parse(byte[] bytes) {
        return new ClassFile(new ClassReader(bytes));
    }

    static String pathOf(String className) {
        return className.replace('.', '/').concat(".class");
    }

    private static byte[] bytesOf(Class<?> type) throws IOException, URISyntaxException {
        if (type.getClassLoader() instanceof GeneratedClass generated) {
            return generated.bytes();
        }
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL location = type.isHidden() || source == null ? null : source.getLocation();
        if (location == null) {
            return null;
        }
        String path = pathOf(type.getName());
        Path file;
        byte[] bytes;
        if (location.getProtocol().equals("file")) {
            Path root = Path.of(location.toURI());
            boolean isDirectory = Files.isDirectory(root);
            file = isDirectory ? root.resolve(path) : root;
            bytes = isDirectory ? Files.readAllBytes(file) : fromJar(root, path);
        } else {
            Matcher nested = Nested.LOCATION.matcher(location.toString());
            if (!nested.lookingAt() || !(type.getClassLoader() instanceof URLClassLoader loader)) {
                return null;
            }
            file = Path.of(new URI("file:" + nested.group(1)));
            bytes = Nested.read(loader, location, path);
        }
        // Asked last, since the file may change while it is read.
        return LoadedFiles.isAsLoaded(file, type.getClassLoader()) ? bytes : null;
    }

    private static byte[] fromJar(Path file, String path) throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false, ZipFile.OPEN_READ, JarFile.runtimeVersion())) {
            JarEntry entry = jar.getJarEntry(path);
            if (entry == null) {
                return null;
            }
            try (InputStream in = jar.getInputStream(entry)) {
                return in.readAllBytes();
            }
        }
    }

    /** A directory or a jar within a jar, as Spring Boot has them. Only the loader's own URLs can open those. */
    private static final class Nested {
        /** Its group is the path of the outer jar. */
        static final Pattern LOCATION = Pattern.compile("jar:(?:file|nested):(.+?)(?:!/|/!)");

        private Nested() {}

        static byte[] read(URLClassLoader loader, URL location, String path) throws IOException {
            URL found = loader.findResource(path);
            if (found == null || !found.toString().startsWith(location.toString())) {
                return null;
            }
            URLConnection connection = found.openConnection();
            connection.setUseCaches(false); // or the jar would stay open after its loader
            try (InputStream in = connection.getInputStream()) {
                return in.readAllBytes();
            }
        }
    }

    /** The classes that it names, with dots, and without arrays. */
    public List<String> namedClasses() {
        char[] buffer = new char[reader.getMaxStringLength()];
        List<String> classes = new ArrayList<>();
        for (int at : constants(CLASS)) {
            String name = reader.readUTF8(at, buffer);
            if (!name.startsWith("[")) {
                classes.add(name.replace('/', '.'));
            }
        }
        return classes;
    }

    /** @param owner with dots */
    public record Called(String owner, String name) {}

    /** The methods and constructors that it calls, except those of interfaces. */
    public List<Called> calledMethods() {
        char[] buffer = new char[reader.getMaxStringLength()];
        List<Called> methods = new ArrayList<>();
        for (int at : constants(METHOD_OF_CLASS)) {
            int nameAndType = reader.getItem(reader.readUnsignedShort(at + 2));
            methods.add(
                    new Called(reader.readClass(at, buffer).replace('/', '.'), reader.readUTF8(nameAndType, buffer)));
        }
        return methods;
    }

    /** Where the constants with this tag begin. */
    private List<Integer> constants(int tag) {
        List<Integer> found = new ArrayList<>();
        for (int i = 1; i < reader.getItemCount(); i++) {
            int at = reader.getItem(i); // 0 in the second slot of a long or a double
            if (at > 0 && reader.readByte(at - 1) == tag) {
                found.add(at);
            }
        }
        return found;
    }

    /** Decodes a method once, so callers must not change it. Null if the class itself does not declare it. */
    public synchronized MethodNode method(String name, String descriptor) {
        String wanted = name.concat(descriptor);
        if (!decoded.containsKey(wanted)) {
            decoded.put(wanted, indexed(methods(List.of(wanted))[0]));
        }
        return decoded.get(wanted);
    }

    private static MethodNode indexed(MethodNode method) {
        if (method != null && method.instructions.size() > 0) {
            method.instructions.get(0); // builds the list's index, for which threads would race
        }
        return method;
    }

    /** All methods, in the order of the file. They are the objects that {@link #method} returns. */
    public synchronized List<MethodNode> methods() {
        if (all == null) {
            ClassNode type = new ClassNode();
            reader.accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            all = type.methods.stream()
                    .map(method -> decoded.computeIfAbsent(method.name.concat(method.desc), absent -> indexed(method)))
                    .toList();
        }
        return all;
    }

    /** Where an instruction stands, such as {@code Sales.java:12}. Empty if the class was compiled without lines. */
    public synchronized Optional<String> lineOf(MethodNode method, AbstractInsnNode instruction) {
        int before = 0;
        for (AbstractInsnNode at = instruction.getPrevious(); at != null; at = at.getPrevious()) {
            before += at.getOpcode() < 0 ? 0 : 1;
        }
        ClassNode withLines = new ClassNode();
        reader.accept(withLines, ClassReader.SKIP_FRAMES);
        String line = null;
        for (AbstractInsnNode at : withLines.methods.get(methods().indexOf(method)).instructions) {
            if (at instanceof LineNumberNode number && withLines.sourceFile != null) {
                line = withLines.sourceFile + ":" + number.line;
            } else if (at.getOpcode() >= 0 && before-- == 0) {
                break;
            }
        }
        return Optional.ofNullable(line);
    }

    /** Decodes several in one pass, each given by its name followed by its descriptor. */
    synchronized MethodNode[] methods(List<String> wanted) {
        MethodNode[] found = new MethodNode[wanted.size()];
        ClassVisitor search = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String types, String generic, String[] thrown) {
                int index = wanted.indexOf(name.concat(types));
                if (index < 0) {
                    return null;
                }
                found[index] = new MethodNode(Opcodes.ASM9, access, name, types, null, null);
                return found[index];
            }
        };
        reader.accept(search, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return found;
    }
}
