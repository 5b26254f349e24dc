package io.rondo.cli.copy;

import io.rondo.base.log.Warnings;
import io.rondo.base.text.ShellWords;
import io.rondo.command.Command.UsageException;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import io.rondo.formats.shape.Shape.Scalar;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets the target decide how values of several kinds are spelt, since a sample differs from day to day. A type for JSON gets JSON,
 * and any other gets strings without quotes.
 */
final class Documents {

    private final CopyArguments given;
    private final Table source;
    private final boolean ofJson;
    private final boolean toDatabase;
    private final boolean toParquet;
    private final boolean toJson;
    private final boolean toCsv;
    private final Optional<String> newType;
    private final List<String> unquoted = new ArrayList<>();

    /** @param source with its own types */
    Documents(CopyArguments given, Table source, boolean ofJson) {
        this.ofJson = ofJson;
        this.given = given;
        this.source = source;
        Optional<FileTarget> files =
                Location.isAddress(given.to()) ? Optional.empty() : Optional.of(FileTarget.of(given));
        toDatabase = given.to().startsWith(Location.JDBC);
        toParquet = files.filter(target -> target.format().equals("parquet")).isPresent();
        toJson = files.filter(target -> target.format().contains("json")).isPresent();
        toCsv = files.filter(FileTarget::isFlat).isPresent();
        newType = toDatabase && areIn(source) ? given.target().orElseThrow().documentType() : Optional.empty();
    }

    static boolean areIn(Table table) {
        return Shapes.structOf(table.schema()).members().stream()
                .anyMatch(column -> OpenValues.elementOf(column.shape()).equals(Scalar.DOCUMENT));
    }

    /**
     * @param typed the source with the target's types
     * @param present the target's columns
     */
    Table fitted(Table typed, List<Member> present) {
        List<Member> columns = new ArrayList<>(Shapes.structOf(typed.schema()).members());
        Map<String, Member> twins = Shapes.twins(columns, present);
        Map<String, Member> own =
                Shapes.twins(columns, Shapes.structOf(source.schema()).members());
        Map<String, String> types = new HashMap<>(typed.declaredTypes());
        Set<String> declared = given.declared(source);
        for (int i = 0; i < columns.size(); i++) {
            Member column = columns.get(i);
            Member origin = own.get(column.name());
            // A database gets nested values as JSON, whatever its column is.
            if (origin == null
                    || declared.contains(origin.name())
                    || (toDatabase && !OpenValues.elementOf(origin.shape()).equals(Scalar.DOCUMENT))
                    || (toDatabase && column.shape() instanceof Scalar && !(origin.shape() instanceof Scalar))) {
                continue;
            }
            columns.set(i, fitted(column, twins, ""));
            if (columns.get(i).shape().equals(Scalar.DOCUMENT_AS_TEXT)) {
                types.remove(column.name());
            } else if (column.shape().equals(Scalar.DOCUMENT)) {
                newType.ifPresent(type -> types.put(column.name(), type));
            }
        }
        if (!unquoted.isEmpty() && !given.has("compare")) {
            Warnings.notice("The values of " + String.join(", ", unquoted) + " may be of several kinds, and their"
                    + " target has no type for JSON. They are written as text, in which 2 and \"2\" are alike.");
        }
        return typed.withSchema(Shapes.withMembers(typed.schema(), columns)).withDeclaredTypes(types);
    }

    private Member fitted(Member member, Map<String, Member> twins, String prefix) {
        Shape wanted =
                twins.containsKey(member.name()) ? twins.get(member.name()).shape() : null;
        return new Member(
                member.name(),
                fitted(member.shape(), wanted, prefix + member.name()),
                member.optional(),
                member.lossless());
    }

    /** @param wanted null if the target lacks it */
    private Shape fitted(Shape shape, Shape wanted, String path) {
        if (shape instanceof Scalar) {
            return scalar(shape, wanted, path);
        } else if (toCsv || (toDatabase && !(wanted instanceof Shape.ListOf))) {
            return shape; // all of it becomes JSON
        } else if (shape instanceof Shape.ListOf list) {
            return new Shape.ListOf(
                    fitted(list.element(), wanted instanceof Shape.ListOf other ? other.element() : null, path));
        } else if (shape instanceof Shape.MapOf map) {
            return new Shape.MapOf(
                    map.key(), fitted(map.value(), wanted instanceof Shape.MapOf other ? other.value() : null, path));
        }
        List<Member> members = ((Shape.Struct) shape).members();
        Map<String, Member> twins =
                wanted instanceof Shape.Struct other ? Shapes.twins(members, other.members()) : Map.of();
        return new Shape.Struct(members.stream()
                .map(member -> fitted(member, twins, path + "."))
                .toList());
    }

    private Shape scalar(Shape shape, Shape wanted, String path) {
        if (shape.equals(Scalar.DOCUMENT)) {
            if (toJson || (wanted == null ? toParquet || newType.isPresent() : wanted.equals(Scalar.DOCUMENT))) {
                return shape;
            }
            unquoted.add(path);
            return Scalar.DOCUMENT_AS_TEXT;
        } else if (!toParquet || !Scalar.DOCUMENT.equals(wanted)) {
            return toJson && shape.equals(Scalar.UNSEEN) ? Scalar.DOCUMENT : shape;
        } else if (ofJson) {
            return wanted;
        } else if (given.has("compare")) {
            return shape;
        }
        throw new UsageException(
                "The target's column " + path + " has the type JSON, and the source's has not. Copy into another"
                        + " directory. To add the values as plain text, give --type "
                        + ShellWords.quoted(path + "=String") + ".",
                null);
    }
}
