package io.rondo.formats.csv;

import io.rondo.api.IllegalPlan;
import io.rondo.plan.format.TextCharset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the setting {@code rondo.csv}: options with spaces between them, such as {@code skip=2 short-rows}. */
final class CsvSetting {
    static final String KEY = TextCharset.SETTING;

    /** Only a text for null may contain spaces, and then stands in quotes. */
    private static final Pattern OPTION = Pattern.compile("null=(['\"])(.*?)\\1(?=\\s|$)|\\S+");

    /** Names for the characters that a shell would take for its own. */
    private static final Map<String, String> CHARACTERS = Map.of(
            "tab", "\t",
            "\\t", "\t",
            "space", " ",
            "ctrl-a", "\1",
            "comma", ",",
            "point", ".",
            "semicolon", ";",
            "bar", "|",
            "single", "'",
            "double", "\"");

    private CsvSetting() {}

    /** Adds those of the setting's options that a program has not given. Throws {@link IllegalPlan}. */
    static CsvOptions addTo(CsvOptions program, String setting) {
        try {
            return merged(program, setting);
        } catch (IllegalArgumentException e) {
            throw new IllegalPlan("The setting " + KEY + " cannot be used. " + e.getMessage(), e);
        }
    }

    private static CsvOptions merged(CsvOptions program, String setting) {
        Map<CsvOption, String> values = new EnumMap<>(CsvOption.class);
        List<String> nulls = new ArrayList<>();
        for (Matcher found = OPTION.matcher(setting); found.find(); ) {
            String[] parts = found.group().split("=", 2);
            CsvOption option = CsvOption.called(parts[0]);
            if (option == CsvOption.SPREADSHEETS) {
                throw new IllegalArgumentException("It concerns inputs only. Give an output forSpreadsheets().");
            } else if (option == CsvOption.PATTERNS) {
                throw new IllegalArgumentException("It concerns inputs only. Give an output withPatterns().");
            } else if (option != CsvOption.NULL) {
                String value = parts.length == 1 ? "true" : CHARACTERS.getOrDefault(parts[1], parts[1]);
                boolean isLong = option == CsvOption.DELIMITER && CsvOption.isLongDelimiter(value);
                values.put(isLong ? CsvOption.LONG_DELIMITER : option, value);
            } else {
                nulls.add(found.group(2) != null ? found.group(2) : parts.length == 1 ? "" : parts[1]);
            }
        }
        CsvOptions all = program;
        for (Map.Entry<CsvOption, String> each : values.entrySet()) { // the delimiter is the first
            each.getKey().check(each.getValue(), '\0');
            boolean cutsFields = each.getKey() == CsvOption.LONG_DELIMITER
                    || each.getKey() == CsvOption.WIDTHS
                    || each.getKey() == CsvOption.SPACES;
            all = program.gives(cutsFields ? CsvOption.DELIMITER : each.getKey())
                    ? all
                    : with(all, each.getKey(), each.getValue());
        }
        return nulls.isEmpty() || program.gives(CsvOption.NULL)
                ? all
                : all.withNullTexts(nulls.get(0), nulls.subList(1, nulls.size()).toArray(new String[0]));
    }

    private static CsvOptions with(CsvOptions options, CsvOption option, String value) {
        return switch (option) {
            case DELIMITER -> options.withDelimiter(value.charAt(0));
            case LONG_DELIMITER -> options.withDelimiter(value);
            case WIDTHS ->
                options.withFieldWidths(Stream.of(value.split(",", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray());
            case SPACES -> Boolean.parseBoolean(value) ? options.withSpaces() : options.with(option, value);
            case HEADER -> Boolean.parseBoolean(value) ? options : options.withoutHeader();
            case MULTILINE -> Boolean.parseBoolean(value) ? options.withMultiline() : options;
            default -> options.with(option, value);
        };
    }

    /** Whether a setting says outright that there is a header, which is otherwise only the default. */
    static boolean assertsHeader(String setting) {
        return OPTION.matcher(setting)
                .results()
                .anyMatch(option -> option.group().matches("header(=true)?"));
    }

    /** The calls with which a program gives the same options for an input, as Java source. */
    static List<String> calls(CsvOptions options) {
        List<String> calls = new ArrayList<>();
        for (CsvOption option : CsvOption.values()) {
            String call = switch (option) {
                case HEADER -> options.header() ? null : "withoutHeader()";
                case MULTILINE -> options.multiline() ? "withMultiline()" : null;
                default -> options.gives(option) ? call(option, options) : null;
            };
            if (call != null) {
                calls.add(call);
            }
        }
        return calls;
    }

    private static String call(CsvOption option, CsvOptions options) {
        String value = options.text(option);
        return switch (option) {
            case DELIMITER ->
                options.delimiterText().equals(String.valueOf(options.delimiter()))
                        ? CsvSyntax.of(options).delimiterCall()
                        : null;
            case LONG_DELIMITER -> "withDelimiter(" + literal(value, '"') + ")";
            case WIDTHS -> "withFieldWidths(" + value.replace(",", ", ") + ")";
            case FOOTER -> "withFooterLines(" + options.footerLines() + ")";
            case SUBHEADER -> "withSubheaderRows(" + options.subheaderRows() + ")";
            case SPACES -> options.isOn(option) ? "withSpaces()" : null;
            case LONG_ROWS -> options.isOn(option) ? "withLongRows()" : null;
            case NULL ->
                options.nullTexts().stream()
                        .map(text -> literal(text, '"'))
                        .collect(Collectors.joining(", ", "withNullTexts(", ")"));
            case CHARSET -> "withCharset(java.nio.charset.Charset.forName(" + literal(value, '"') + "))";
            case SKIP -> "withSkippedLines(" + Integer.parseInt(value) + ")";
            case COMMENT -> "withComments(" + literal(value, '\'') + ")";
            case QUOTE -> value.equals(CsvOption.NONE) ? "withoutQuotes()" : "withQuote(" + literal(value, '\'') + ")";
            case BACKSLASH_ESCAPES -> options.isOn(option) ? "withBackslashEscapes()" : null;
            case SHORT_ROWS -> options.isOn(option) ? "withShortRows()" : null;
            case SKIP_EMPTY_ROWS -> options.isOn(option) ? "withoutEmptyRows()" : null;
            case TRIM -> "withTrimming(" + value + ")";
            case DECIMAL -> "withDecimalMark('" + value + "')";
            case HEADER, MULTILINE, KEEP_TOTALS, SPREADSHEETS, PATTERNS -> null;
        };
    }

    /** A text or a character as Java source. */
    static String literal(String text, char quote) {
        String escaped = text.replace("\\", "\\\\").replace("\t", "\\t").replace("\1", "\\001");
        return quote + escaped.replace(String.valueOf(quote), "\\" + quote) + quote;
    }
}
