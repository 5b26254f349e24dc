package io.rondo.formats.preview;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.csv.GridOptions;
import io.rondo.formats.file.Note;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Makes one notice for all columns that stay text only because of texts such as NA, since one option converts them all. */
final class NullAdvice {
    private final String setting;
    private final List<String> given;
    private final Map<String, Doubt> doubts = new LinkedHashMap<>();

    /** @param setting the value of {@code rondo.csv} */
    NullAdvice(String setting) {
        this.setting = setting;
        given = new GridOptions(CsvOptions.DEFAULT).withSetting(setting).nullTexts();
    }

    /** Takes a column if the option would convert it, and returns whether it would. */
    boolean take(String column, Doubt doubt) {
        boolean helps =
                !doubt.nullTexts().isEmpty() && doubt.nullTexts().stream().allMatch(this::canBeAdded);
        if (helps) {
            doubts.put(column, doubt);
        }
        return helps;
    }

    /** A text that remains although the option lists it stands in quotes. */
    private boolean canBeAdded(String text) {
        return !given.contains(text) && text.chars().noneMatch(Character::isISOControl);
    }

    Optional<Note> note() {
        if (doubts.isEmpty()) {
            return Optional.empty();
        }
        List<String> columns = List.copyOf(doubts.keySet());
        String first = columns.get(0);
        List<String> texts = doubts.values().stream()
                .flatMap(doubt -> doubt.nullTexts().stream())
                .distinct()
                .toList();
        String subject = columns.size() == 1
                ? "The column " + RecordSource.literal(first) + " is"
                : columns.size() + " columns, such as " + RecordSource.literal(first) + ", are";
        return Optional.of(new Note(
                Note.Level.NOTICE,
                subject + " left as text to keep "
                        + texts.stream().map(RecordSource::literal).collect(Collectors.joining(" and "))
                        + ". To read such cells as null in all columns, use -D rondo.csv="
                        + Connectors.shellWord(settingWith(texts))
                        + ". To convert one column, choose its type, as with "
                        + doubts.get(first).options(first) + " in bin/copy.",
                columns));
    }

    /** Once the setting lists texts for null, it must list the empty one too. */
    private String settingWith(List<String> texts) {
        String start = setting.contains("null=") ? setting : (setting + " null=").strip();
        return texts.stream()
                .map(text -> " null=" + (text.matches("\\p{Graph}+") ? text : '"' + text + '"'))
                .collect(Collectors.joining("", start, ""));
    }
}
