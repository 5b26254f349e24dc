package io.rondo.engine.planned.legacy;

import io.rondo.engine.planned.classloading.UnloadingClassLoader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipFile;

/**
 * Loads classes as a {@link URLClassLoader} does, but adapts those that were compiled against release d0439ca. An adapted
 * class has the code source, signers and package that it would have had otherwise. All others are left to the superclass.
 */
public class AdaptingClassLoader extends UnloadingClassLoader {

    /** Opened on first use. URL connections would open a jar for each class, or share it with other loaders. */
    private final Map<String, JarFile> jars = new HashMap<>();

    private boolean closed;

    static {
        registerAsParallelCapable();
    }

    protected AdaptingClassLoader(URL[] urls, ClassLoader parent) {
        super(urls, parent);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        URL found = findResource(path);
        if (found == null) {
            throw new ClassNotFoundException(name);
        }
        Class<?> adapted;
        try {
            adapted = found.toString().startsWith("jar:file:")
                    ? adaptFromJar(name, path, found)
                    : adaptFromDirectory(name, path, found);
        } catch (IOException unreadable) {
            adapted = null; // the superclass may still have the jar open, and otherwise reports the error
        }
        return adapted != null ? adapted : super.findClass(name);
    }

    /** Returns null if the class needs no adaptation. */
    private Class<?> adaptFromJar(String name, String path, URL found) throws IOException {
        URL location = new URL(found.getPath().substring(0, found.getPath().lastIndexOf("!/")));
        JarFile jar = open(location);
        JarEntry entry = jar.getJarEntry(path);
        if (entry == null) {
            throw new IOException(location + " has been replaced");
        }
        byte[] code;
        try (InputStream in = jar.getInputStream(entry)) {
            code = in.readAllBytes(); // verifies the entry, whose signers are known only afterwards
        }
        return OldReferences.occurIn(code)
                ? defineAdapted(name, code, new CodeSource(location, entry.getCodeSigners()), jar.getManifest())
                : null;
    }

    private Class<?> adaptFromDirectory(String name, String path, URL file) throws IOException {
        byte[] code;
        try (InputStream in = file.openStream()) {
            code = in.readAllBytes();
        }
        if (!OldReferences.occurIn(code)) {
            return null;
        }
        URL root = new URL(file, "./" + "../".repeat(path.split("/").length - 1));
        return defineAdapted(name, code, new CodeSource(root, (CodeSigner[]) null), null);
    }

    private JarFile open(URL location) throws IOException {
        synchronized (jars) {
            if (closed) {
                throw new IOException("the class loader is closed");
            }
            JarFile jar = jars.get(location.toString());
            if (jar == null) {
                String file = URLDecoder.decode(location.getPath().replace("+", "%2B"), StandardCharsets.UTF_8);
                jar = new JarFile(new File(file), true, ZipFile.OPEN_READ, JarFile.runtimeVersion());
                jars.put(location.toString(), jar);
            }
            return jar;
        }
    }

    private Class<?> defineAdapted(String name, byte[] code, CodeSource source, Manifest manifest) {
        String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        if (manifest != null && !packageName.isEmpty() && getDefinedPackage(packageName) == null) {
            try {
                definePackage(packageName, manifest, source.getLocation());
            } catch (IllegalArgumentException definedMeanwhile) {
                // Another thread has loaded a class of this package.
            }
        }
        Package known = getDefinedPackage(packageName);
        if (known != null && known.isSealed() && !known.isSealed(source.getLocation())) {
            throw new SecurityException("sealing violation: package " + packageName + " is sealed");
        }
        byte[] adapted = ClassAdapter.adapt(name, code);
        return defineClass(name, adapted, 0, adapted.length, source);
    }

    @Override
    public void close() throws IOException {
        try {
            super.close(); // first, since it may still load classes
        } finally {
            synchronized (jars) {
                closed = true;
                for (JarFile jar : jars.values()) {
                    jar.close();
                }
            }
        }
    }
}
