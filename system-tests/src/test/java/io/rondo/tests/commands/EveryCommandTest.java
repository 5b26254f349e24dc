package io.rondo.tests.commands;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.base.config.Settings;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.minicluster.ThreadCluster;
import io.rondo.testing.Conditions;
import io.rondo.tests.commands.CommandWalk.Step;
import io.rondo.tests.released.JsonFields;
import io.rondo.tests.released.Listing;
import io.rondo.tests.released.Promise;
import io.rondo.tests.released.ReleasedList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds the commands in {@code bin/} and their actions in their help, so that a new one is tested or fails here. */
@Tag("own-jvm")
class EveryCommandTest {
    /** An option at the start of a line of a help, or in a line of usage; and its value. */
    private static final Pattern OPTION =
            Pattern.compile("(?m)(?:^ {1,5}|(?<=[\\w\\]] \\[|\\] ))(--[a-z][a-z-]*|-D)( <| [A-Z]+])?");

    @TempDir
    Path directory;

    static List<String> commands() throws IOException {
        return Commands.names();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void wrongUseIsRefused(String command) throws Exception {
        assertEquals(
                "REFUSED",
                Commands.run(2, command + " --no-such-option").path("state").asText());
        Commands.run(2, command + " no such action");
        Commands.run(2, command + " -D rondo.no-such-setting=1");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void eachActionOfTheHelpIsInTheWalk(String command) throws Exception {
        var help = Commands.run(0, command + " --help");
        Set<String> missing = new TreeSet<>(actions(command, help));
        assertTrue(!missing.isEmpty()
                || !Set.of("fs", "jobs", "ring", "secrets", "settings").contains(command));
        CommandWalk.steps()
                .forEach(step -> missing.removeIf(action -> step.line().startsWith(command + " " + action + " ")));
        assertEquals(Set.of(), missing, "add them to walk.txt");
    }

    @Test
    void releasedOptionsAndActionsStay() throws Exception {
        Listing present = new Listing();
        for (String command : commands()) {
            JsonNode help = Commands.run(0, command + " --help");
            String text = help.path("help").asText() + help.path("output").asText();
            actions(command, help).forEach(action -> present.add(command, action));
            OPTION.matcher(text)
                    .results()
                    .forEach(found -> present.add(command, found.group(1) + (found.group(2) == null ? "" : " VALUE")));
            all("(?m)^  ([a-z-]+) +[A-Z]{2}", command.equals("submit") ? text : "")
                    .forEach(example -> present.add(command, "examples " + example));
        }
        ReleasedList.named("commands.txt", Promise.PROGRAMS).check(present);
    }

    private static List<String> actions(String command, JsonNode help) {
        return command.equals("fs")
                ? all("\\t\\[(-\\w+)", help.path("output").asText())
                : actions(help.path("arguments").asText());
    }

    /** From {@code list | queue [set NAME | load FILE]}: list, queue, queue set and queue load. */
    private static List<String> actions(String usage) {
        List<String> actions = new ArrayList<>();
        String outer = "";
        for (String part : usage.replaceAll("\\[[^\\[\\] ]*]", "").split(" \\| ")) {
            for (String word : all("(?:^|\\[)([a-z][\\w-]*)", part)) {
                actions.add(outer + word);
                outer = part.startsWith(word + " [") ? word + " " : outer;
            }
            outer = part.endsWith("]") ? "" : outer;
        }
        return actions;
    }

    private static List<String> all(String group, String text) {
        return Pattern.compile(group)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void eachActionHasItsReleasedExitCodeAndFields() throws Exception {
        Listing present = new Listing();
        try (ThreadCluster cluster = ThreadCluster.start(MiniClusterSettings.small())) {
            // The field is null until the leader's first count.
            Conditions.until(
                    "lost chunks are counted",
                    () -> assertDoesNotThrow(() -> Commands.run(0, "ring status --cluster " + cluster.addresses()))
                            .path("lost")
                            .isNumber());
            CommandWalk.run(CommandWalk.steps(), cluster.addresses(), directory).forEach((step, document) -> {
                if (step.exit() != 0) {
                    present.add("exit code " + step.exit(), step.line().strip());
                }
                JsonFields.add(present, kindOf(step, document), document);
            });
            // The walk also runs on a damaged cluster, where a check must fail.
            JsonFields.add(present, "check", Commands.run(0, "check --cluster " + cluster.addresses()));
            JsonNode failed = Commands.run(1, "check --cluster 127.0.0.1:1," + cluster.addresses());
            assertEquals("CLOSED_PORT", failed.at("/problems/0/cause").asText(), failed::toString);
            JsonFields.add(present, "check, failed", failed);
        }
        ReleasedList.named("json.txt", Promise.PROGRAMS).check(present);
    }

    /** Refusals have one form, and so have the actions of {@code fs} that list no entries. */
    private static String kindOf(Step step, JsonNode document) {
        if (document.path("state").asText().equals("REFUSED")) {
            return "a refusal";
        }
        String action = step.arguments().split(" ", 2)[0];
        String form = switch (step.command()) {
            case "fs" -> document.path("entries").isEmpty() ? "" : " " + action;
            case "show", "copy" -> "";
            case "submit" -> document.has("jobs") ? " of a workflow" : "";
            default -> " " + action;
        };
        return step.command() + form + (step.exit() == 0 ? "" : ", failed");
    }

    @Test
    void eachActionThatNeedsAClusterEndsWithThreeWithoutOne() throws Exception {
        List<Step> steps = CommandWalk.steps().stream()
                .filter(step -> step.exit() == 0)
                .filter(step -> !step.line().matches("(secrets|settings here|fs -help|fs -usage|fs -moveFromLocal) .*"))
                .map(step -> new Step(3, step.command(), step.arguments(), List.of()))
                .toList();
        CommandWalk.run(steps, "127.0.0.1:1", directory);
        Commands.run(3, "check --cluster 127.0.0.1:1");
    }

    @Test
    void pathsOfTheStoreWithoutAClusterAreExplained() throws Exception {
        Path input = Files.writeString(directory.resolve("text"), "word");
        JsonNode missing = Commands.run(2, "submit examples wordcount rondo:/in " + directory.resolve("out"));
        assertTrue(missing.toString().contains("No cluster was named"), missing::toString);
        String vanishing = " examples wordcount " + input + " rondo:/out";
        JsonNode refused = Commands.run(2, "submit" + vanishing);
        assertEquals("vanishing-output", refused.at("/failure/code").asText(), refused::toString);
        Commands.run(0, "submit --accept vanishing-output" + vanishing);
    }

    @Test
    void aLongFileKeepsItsLettersInJson() throws Exception {
        String text = "ä€\"😀\n".repeat(10_000);
        Path file = Files.writeString(directory.resolve("long"), text);
        assertEquals(
                text, Commands.run(0, "fs -cat " + file.toUri()).path("output").asText());
    }

    @Test
    @Tag("full")
    void eachActionWorksWithMastersThatAreKilledFrozenAndUnknown() throws Exception {
        Settings settings = Settings.of(Map.of("rondo.task-heap", "128m"));
        try (ProcessCluster cluster =
                ProcessCluster.start(new MiniClusterSettings(directory.resolve("cluster"), false, 3, 1, 1, settings))) {
            List<String> masters = List.of(cluster.addresses().split(","));
            Commands.run(0, "jobs list --cluster " + cluster.addresses()); // waits for a leader
            Conditions.until(
                    "the new worker has reached a master",
                    () -> Commands.succeeds("check", "--cluster", cluster.addresses()));
            JsonNode check = Commands.run(0, "check --cluster " + cluster.addresses());
            assertTrue(check.path("daemons").toString().contains("worker worker-"), check::toString);
            int leader = masters.indexOf(Commands.run(0, "ring status --cluster " + cluster.addresses())
                    .path("leadingMaster")
                    .asText());
            int frozen = (leader + 1) % 3;
            long pid = cluster.processes().get("master-" + frozen).pid();
            assertEquals(
                    0,
                    new ProcessBuilder("bash", "-c", "kill -STOP " + pid)
                            .start()
                            .waitFor());
            try {
                cluster.kill("master-" + leader);
                String worstOrder = String.join(
                        ",",
                        "x".repeat(64) + ".invalid:7000", // too long for DNS, so no server is asked
                        masters.get(leader),
                        masters.get(frozen),
                        masters.get((leader + 2) % 3));
                CommandWalk.run(CommandWalk.steps(), worstOrder, directory);
            } finally {
                cluster.kill("master-" + frozen);
            }
        }
    }
}
