package io.rondo.commit.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CaseClashesTest {
    @TempDir
    Path directory;

    /** The real disk, with each path looked up as a Mac would do it. */
    private static OutputStorage ignoringCase() {
        return (OutputStorage) Proxy.newProxyInstance(
                OutputStorage.class.getClassLoader(),
                new Class<?>[] {OutputStorage.class},
                (self, method, arguments) -> {
                    for (int i = 0; arguments != null && i < arguments.length; i++) {
                        if (arguments[i] instanceof String uri && uri.contains("/year") && uri.startsWith("file:")) {
                            arguments[i] =
                                    asStored(LocalStorage.path(uri)).toUri().toString();
                        }
                    }
                    try {
                        return method.invoke(new LocalStorage(), arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static Path asStored(Path path) {
        if (Files.exists(path)) {
            return path;
        }
        Path parent = asStored(path.getParent());
        String name = path.getFileName().toString();
        return parent.resolve(Stream.ofNullable(parent.toFile().list())
                .flatMap(Stream::of)
                .filter(name::equalsIgnoreCase)
                .findAny()
                .orElse(name));
    }

    private void write(OutputStorage disk, Kept kept, String... cities) throws IOException {
        String id = UUID.randomUUID().toString();
        ForeignOutput output = new ForeignOutput(
                disk,
                new OutputTarget("", directory.toUri() + "out", false, kept),
                new ForeignOutput.Owner(id, "j1-1"));
        output.reserve();
        try {
            List<PrivateFile> files = new ArrayList<>();
            for (String city : cities) {
                String uri = output.attempts() + "/" + files.size();
                disk.create(uri).close();
                files.add(new PrivateFile("year=1/city=" + city + "/part-" + id, uri, 0, 0));
            }
            output.prepare(files, Map.of());
            output.publish();
        } finally {
            output.clean();
        }
    }

    private void assertRefused(Kept kept, String... cities) {
        RondoException refusal = assertThrows(RondoException.class, () -> write(ignoringCase(), kept, cities));
        assertEquals("output-unusable", refusal.code());
        assertTrue(refusal.getMessage().contains("city=PARIS and city=Paris"), refusal.getMessage());
    }

    @ParameterizedTest
    @EnumSource(names = {"ALL", "OTHER_PARTITIONS"})
    void partitionsThatWouldShareADirectoryAreRefusedWithinARunAndAcrossRuns(Kept kept) throws IOException {
        assertRefused(kept, "PARIS", "Paris");
        write(ignoringCase(), kept, "PARIS");
        write(ignoringCase(), kept, "PARIS", "Rome");
        assertRefused(kept, "Paris", "Rome");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDiskThatTellsThemApartTakesAll() throws IOException {
        write(new LocalStorage(), Kept.ALL, "PARIS", "Paris");
        write(new LocalStorage(), Kept.ALL, "paris", "Paris");
        assertEquals(3, directory.resolve("out/year=1").toFile().list().length);
    }
}
