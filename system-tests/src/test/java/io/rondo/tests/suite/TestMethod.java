package io.rondo.tests.suite;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A test method of any module. It is found in the sources, since a build compiles some modules only with a profile.
 *
 * @param file the source of the class that runs the method, relative to the project's root
 * @param tags those of the method, of its class, and of that class's enclosing classes and superclasses
 */
record TestMethod(String file, String name, Set<String> tags) {
    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "Property", "Example", "OnDatabases");

    static List<TestMethod> findAll(Path root) throws IOException {
        Map<String, ClassTree> classesByFile = parse(root);
        Map<String, ClassTree> classesByName = new HashMap<>();
        classesByFile
                .values()
                .forEach(type -> classesByName.put(type.getSimpleName().toString(), type));
        List<TestMethod> found = new ArrayList<>();
        classesByFile.forEach((file, type) -> {
            int earlier = found.size();
            collect(file, type, Set.of(), classesByName, found);
            if (found.size() == earlier && file.endsWith("Test.java")) { // it inherits its tests, as from Hadoop
                found.add(new TestMethod(file, "*", withTagsOf(type.getModifiers(), Set.of())));
            }
        });
        return found;
    }

    String className() {
        return Path.of(file).getFileName().toString().replace(".java", "");
    }

    String module() {
        return file.replaceFirst("/src/test/.*", "");
    }

    @Override
    public String toString() {
        return className() + "#" + name;
    }

    private static Map<String, ClassTree> parse(Path root) throws IOException {
        List<Path> sources = TestSources.filesBelow(root).stream()
                .filter(path -> isTestSource(root.relativize(path).toString()))
                .toList();
        Map<String, ClassTree> classes = new HashMap<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                for (Tree declared : unit.getTypeDecls()) {
                    if (declared instanceof ClassTree type) {
                        Path file = root.relativize(files.asPath(unit.getSourceFile()));
                        classes.putIfAbsent(file.toString(), type);
                    }
                }
            }
        }
        return classes;
    }

    /** The tests in {@code examples/new-job} are a template for the user's project. */
    private static boolean isTestSource(String file) {
        return file.matches(".*/src/test/java/.*\\.java") && !file.startsWith("examples/new-job/");
    }

    private static void collect(
            String file,
            ClassTree type,
            Set<String> enclosingTags,
            Map<String, ClassTree> classesByName,
            List<TestMethod> found) {
        if (type.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
            return;
        }
        Set<String> tags = enclosingTags;
        List<Tree> members = new ArrayList<>();
        for (ClassTree declaring = type;
                declaring != null;
                declaring = classesByName.get(String.valueOf(declaring.getExtendsClause()))) {
            tags = withTagsOf(declaring.getModifiers(), tags);
            members.addAll(declaring.getMembers());
        }
        for (Tree member : members) {
            if (member instanceof MethodTree method && hasAny(method.getModifiers(), TEST_ANNOTATIONS)) {
                found.add(new TestMethod(file, method.getName().toString(), withTagsOf(method.getModifiers(), tags)));
            } else if (member instanceof ClassTree nested && hasAny(nested.getModifiers(), Set.of("Nested"))) {
                collect(file, nested, tags, classesByName, found);
            }
        }
    }

    private static boolean hasAny(ModifiersTree modifiers, Set<String> annotations) {
        return modifiers.getAnnotations().stream().map(TestMethod::simpleName).anyMatch(annotations::contains);
    }

    private static Set<String> withTagsOf(ModifiersTree modifiers, Set<String> others) {
        Set<String> tags = new TreeSet<>(others);
        for (AnnotationTree annotation : modifiers.getAnnotations()) {
            if (simpleName(annotation).equals("Tag")) {
                tags.add(annotation.getArguments().get(0).toString().replace("\"", ""));
            }
        }
        return tags;
    }

    private static String simpleName(AnnotationTree annotation) {
        return annotation.getAnnotationType().toString().replaceFirst(".*\\.", "");
    }
}
