package io.rondo.base.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellWordsTest {
    @Test
    void onlyWordsThatNeedThemGetQuotes() {
        assertEquals("rondo:/größe/day=1,a.txt", ShellWords.quoted("rondo:/größe/day=1,a.txt"));
        assertEquals("'ann'\\''s notes'", ShellWords.quoted("ann's notes"));
        assertEquals("$'a\\012b'", ShellWords.quoted("a\nb"));
        assertEquals("./-f", ShellWords.path("-f"));
    }

    @Test
    @Tag("full")
    void aShellReadsEachWordAsItWas(@TempDir Path directory) throws IOException {
        List<String> words = new ArrayList<>(List.of("", "a;echo b", "$(echo a)", "{a,b}", "'\\\033[2J!größe7"));
        for (char c = 1; c < 0x100; c++) {
            words.add(c + "1" + c);
        }
        String command = words.stream().map(ShellWords::quoted).collect(Collectors.joining(" ", "printf '%s\\0' ", ""));
        assertEquals(command, ControlCharacters.escaped(command), "it is shown as it is");

        Process shell = new ProcessBuilder("bash").directory(directory.toFile()).start();
        try (OutputStream in = shell.getOutputStream()) {
            in.write(command.getBytes(UTF_8));
        }
        assertEquals(words, List.of(new String(shell.getInputStream().readAllBytes(), UTF_8).split("\0")));
    }
}
