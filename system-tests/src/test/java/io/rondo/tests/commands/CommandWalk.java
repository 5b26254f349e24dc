package io.rondo.tests.commands;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.FileSystem;

/** The steps of {@code walk.txt}, which uses every action of every command on a new cluster with one node. */
final class CommandWalk {
    /** @param checks each {@code /pointer}, {@code /pointer=VALUE} or {@code /pointer>VARIABLE} */
    record Step(int exit, String command, String arguments, List<String> checks) {
        String line() {
            return command + " " + arguments + " ";
        }
    }

    private CommandWalk() {}

    static List<Step> steps() throws IOException {
        try (InputStream in = CommandWalk.class.getResourceAsStream("walk.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(CommandWalk::step)
                    .toList();
        }
    }

    private static Step step(String line) {
        List<String> parts = List.of(line.split(" +\\| "));
        String[] words = parts.get(0).split(" ", 3);
        return new Step(Integer.parseInt(words[0]), words[1], words[2], parts.subList(1, parts.size()));
    }

    /** Returns the document of each step. */
    static Map<Step, JsonNode> run(List<Step> steps, String cluster, Path directory) throws Exception {
        Map<Step, JsonNode> documents = new HashMap<>();
        Files.writeString(directory.resolve("text"), "\"süß\"");
        Files.writeString(directory.resolve("towns.csv"), "id,name\n1,Oslo\n");
        Map<String, String> variables = new HashMap<>(Map.of("DIR", directory.toString()));
        FileSystem.closeAll(); // Hadoop keeps file systems for the whole process
        try {
            assertAll(steps.stream().map(step -> () -> documents.put(step, run(step, cluster, variables))));
        } finally {
            FileSystem.closeAll();
        }
        return documents;
    }

    private static JsonNode run(Step step, String cluster, Map<String, String> variables) throws Exception {
        String line = step.command() + " --cluster " + cluster + " " + step.arguments();
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            line = line.replace("$" + variable.getKey(), variable.getValue());
        }
        JsonNode document = Commands.run(step.exit(), line);
        for (String check : step.checks()) {
            String[] sides = check.split("[=>]", 2);
            JsonNode found = document.at(sides[0]);
            assertFalse(found.isMissingNode(), line + " has no " + check + ": " + document);
            if (check.contains("=")) {
                assertEquals(sides[1], found.asText(), line + ": " + document);
            } else if (check.contains(">")) {
                variables.put(sides[1], found.asText());
            }
        }
        return document;
    }
}
