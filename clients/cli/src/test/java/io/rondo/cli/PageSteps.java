package io.rondo.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What a page of the manual tells its reader to do, in order. Blocks of the kind "shell" need servers, and are left out. */
final class PageSteps {
    private static final Pattern BLOCK = Pattern.compile(
            "(?ms)(?:as\\s`([^`\n]+)`:\n\n)?^```(\\w*)\n(.*?)^```$" // fenced, perhaps after the name of its file
                    + "|(?<=\n\n)((?:^ {4}[^\n]*\n)+)"); // indented

    private static final Pattern PROMPT = Pattern.compile("(?m)^\\$ (.*)\n((?:(?!\\$ ).*\n)*)");

    sealed interface Step {}

    record Save(String file, String text) implements Step {}

    /** @param shown the output that the page shows, or an empty string; an ellipsis that ends a line stands for any text */
    record Run(String command, String shown) implements Step {}

    private PageSteps() {}

    static List<Step> of(String page) {
        List<Step> steps = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            if (block.group(1) != null) {
                steps.add(new Save(block.group(1), block.group(3)));
            } else if ("console".equals(block.group(2))) {
                PROMPT.matcher(block.group(3)).results().forEach(one -> steps.add(new Run(one.group(1), one.group(2))));
            } else if (block.group(4) != null || "sh".equals(block.group(2))) {
                String commands = block.group(block.group(4) != null ? 4 : 3).replace("\\\n", "");
                commands.lines().forEach(line -> steps.add(new Run(line.strip(), "")));
            }
        }
        return steps;
    }
}
