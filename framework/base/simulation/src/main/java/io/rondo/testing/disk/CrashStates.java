package io.rondo.testing.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;

/**
 * Enumerates every state that a crash may leave, like ALICE (Pillai et al., "All file systems are not created equal",
 * OSDI 2014): any subset of the unforced changes of names, with any subset of the unforced writes.
 */
final class CrashStates {
    private static final int MAX = 200_000;

    private CrashStates() {}

    /** Directories and files by path. Two paths may name the same file. */
    private record Shape(SortedSet<String> directories, SortedMap<String, FileNode> files) {
        static Shape nothing() {
            return new Shape(new TreeSet<>(), new TreeMap<>());
        }

        Shape and(Shape other) {
            Shape both = new Shape(new TreeSet<>(directories), new TreeMap<>(files));
            both.directories().addAll(other.directories());
            both.files().putAll(other.files());
            return both;
        }
    }

    static Set<CrashState> of(DirectoryNode root) {
        Set<CrashState> states = new LinkedHashSet<>();
        for (Shape shape : shapes("", root)) {
            addContents(shape, states);
        }
        return states;
    }

    private static List<Shape> shapes(String path, DirectoryNode directory) {
        List<Shape> all = new ArrayList<>();
        for (SortedMap<String, DiskNode> names : directory.variants()) {
            List<Shape> here = List.of(Shape.nothing());
            for (Map.Entry<String, DiskNode> name : names.entrySet()) {
                here = product(here, shapes(path + name.getKey(), name.getValue()));
            }
            all.addAll(here);
        }
        return all;
    }

    private static List<Shape> shapes(String path, DiskNode node) {
        if (node instanceof FileNode file) {
            Shape one = Shape.nothing();
            one.files().put(path, file);
            return List.of(one);
        }
        List<Shape> inside = shapes(path + "/", (DirectoryNode) node);
        inside.forEach(shape -> shape.directories().add(path));
        return inside;
    }

    private static List<Shape> product(List<Shape> some, List<Shape> others) {
        requireFew((long) some.size() * others.size());
        List<Shape> all = new ArrayList<>();
        some.forEach(one -> others.forEach(other -> all.add(one.and(other))));
        return all;
    }

    /** Adds the states with all possible contents. A file with two names has the same content under both. */
    private static void addContents(Shape shape, Set<CrashState> states) {
        Set<FileNode> files = new HashSet<>();
        List<Map<FileNode, ByteBuffer>> contents = List.of(Map.of());
        for (FileNode file : shape.files().values()) {
            if (!files.add(file)) {
                continue;
            }
            Set<ByteBuffer> variants = file.variants();
            requireFew((long) contents.size() * variants.size());
            List<Map<FileNode, ByteBuffer>> next = new ArrayList<>();
            for (Map<FileNode, ByteBuffer> chosen : contents) {
                for (ByteBuffer variant : variants) {
                    Map<FileNode, ByteBuffer> more = new HashMap<>(chosen);
                    more.put(file, variant);
                    next.add(more);
                }
            }
            contents = next;
        }
        for (Map<FileNode, ByteBuffer> chosen : contents) {
            SortedMap<String, ByteBuffer> byPath = new TreeMap<>();
            shape.files().forEach((path, file) -> byPath.put(path, chosen.get(file)));
            states.add(new CrashState(shape.directories(), byPath));
        }
    }

    /**
     * Returns one random state without enumerating the others.
     *
     * @param below draws a number from 0 to its argument, exclusive
     */
    static CrashState oneOf(DirectoryNode root, IntUnaryOperator below) {
        Shape shape = oneShape("", root, below);
        Map<FileNode, ByteBuffer> contents = new HashMap<>();
        SortedMap<String, ByteBuffer> byPath = new TreeMap<>();
        shape.files()
                .forEach((path, file) -> byPath.put(path, contents.computeIfAbsent(file, each -> each.variant(below))));
        return new CrashState(shape.directories(), byPath);
    }

    private static Shape oneShape(String path, DirectoryNode directory, IntUnaryOperator below) {
        Shape shape = Shape.nothing();
        directory.variant(below).forEach((name, node) -> {
            if (node instanceof FileNode file) {
                shape.files().put(path + name, file);
            } else {
                Shape inside = oneShape(path + name + "/", (DirectoryNode) node, below);
                shape.directories().add(path + name);
                shape.directories().addAll(inside.directories());
                shape.files().putAll(inside.files());
            }
        });
        return shape;
    }

    private static void requireFew(long states) {
        if (states > MAX) {
            throw new IllegalStateException("more than " + MAX + " states: try shorter files, or fewer changes");
        }
    }
}
