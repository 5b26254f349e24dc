package io.rondo.formats.preview;

import io.rondo.formats.file.Note;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Leaves out the columns that no component can read, and says why. */
final class ReadableColumns {
    /** Well within what the readers allow. */
    static final int MAX_DEPTH = 32;

    private final Consumer<Note> notes;

    private ReadableColumns(Consumer<Note> notes) {
        this.notes = notes;
    }

    static Shape.Struct of(Shape.Struct columns, Consumer<Note> notes) {
        return new ReadableColumns(notes).struct(columns, "", 0);
    }

    private Shape.Struct struct(Shape.Struct struct, String prefix, int depth) {
        Map<String, Integer> uses = new HashMap<>();
        struct.members().forEach(member -> uses.merge(member.name(), 1, Integer::sum));
        List<Member> kept = new ArrayList<>();
        for (Member member : struct.members()) {
            String path = prefix + member.name();
            Shape shape = uses.get(member.name()) > 1
                    ? new Shape.Unreadable("another has the same name")
                    : readable(member.shape(), path, depth);
            if (shape instanceof Shape.Unreadable unreadable) {
                notes.accept(Note.refusal("The column " + RecordSource.literal(path) + " is left out, since "
                        + unreadable.reason() + "."));
            } else {
                kept.add(new Member(member.name(), shape, member.optional()));
            }
        }
        return new Shape.Struct(kept);
    }

    private Shape readable(Shape shape, String path, int depth) {
        if (depth > MAX_DEPTH) {
            return new Shape.Unreadable("it is nested too deeply");
        } else if (shape instanceof Shape.ListOf list) {
            Shape element = readable(list.element(), path, depth + 1);
            return element instanceof Shape.Unreadable ? element : new Shape.ListOf(element);
        } else if (shape instanceof Shape.MapOf map) {
            Shape value = readable(map.value(), path, depth + 1);
            return value instanceof Shape.Unreadable ? value : new Shape.MapOf(map.key(), value);
        } else if (shape instanceof Shape.Struct struct) {
            Shape.Struct kept = struct(struct, path + ".", depth + 1);
            return kept.members().isEmpty() ? new Shape.Unreadable("it has no member to read") : kept;
        }
        return shape;
    }
}
