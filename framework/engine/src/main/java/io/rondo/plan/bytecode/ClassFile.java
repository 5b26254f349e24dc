package io.rondo.plan.bytecode;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodNode;

/**
 * The bytecode of a loaded class. It comes from the jar or directory that the class names as its source: a loader that
 * is asked for a resource may answer with another version of it.
 *
 * <p>A class that was adapted to the present API differs from its file only in its references to that API, whose
 * methods the file names in vain or which are abstract, so that nothing is concluded from them.
 */
public final class ClassFile {
    private static final ClassValue<Optional<ClassFile>> FILES = new ClassValue<>() {
        @Override
        protected Optional<ClassFile> computeValue(Class<?> type) {
            try {
                byte[] bytes = bytesOf(type);
                return bytes == null ? Optional.empty() : Optional.of(new ClassFile(new ClassReader(bytes)));
            } catch (IOException | URISyntaxException | RuntimeException unreadableOrTooNew) {
                return Optional.empty();
            }
        }
    };

    private final ClassReader reader;

    private ClassFile(ClassReader reader) {
        this.reader = reader;
    }

    /** Empty for classes of the JDK, for those made at run time, and if the file cannot be read. */
    public static Optional<ClassFile> of(Class<?> type) {
        return FILES.get(type);
    }

    private static byte[] bytesOf(Class<?> type) throws IOException, URISyntaxException {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (type.isHidden()
                || source == null
                || source.getLocation() == null
                || !source.getLocation().getProtocol().equals("file")) {
            return null;
        }
        File root = new File(source.getLocation().toURI());
        String path = type.getName().replace('.', '/').concat(".class");
        if (root.isDirectory()) {
            return Files.readAllBytes(new File(root, path).toPath());
        }
        try (JarFile jar = new JarFile(root, false, ZipFile.OPEN_READ, JarFile.runtimeVersion())) {
            JarEntry entry = jar.getJarEntry(path);
            if (entry == null) {
                return null;
            }
            try (InputStream in = jar.getInputStream(entry)) {
                return in.readAllBytes();
            }
        }
    }

    /** Decodes one method. Null if the class itself does not declare it. */
    public MethodNode method(String name, String descriptor) {
        return methods(List.of(name.concat(descriptor)))[0];
    }

    /** The same for several in one pass, each given by its name followed by its descriptor. */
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
