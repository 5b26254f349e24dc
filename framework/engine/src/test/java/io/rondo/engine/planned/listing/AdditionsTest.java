package io.rondo.engine.planned.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.PathResolution;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listing an input while a job adds to a directory in or around it. */
class AdditionsTest {
    @TempDir
    Path lake;

    private final LocalStorage local = new LocalStorage();
    private Path sales;
    private Path aside;

    @BeforeEach
    void prepare() throws IOException {
        for (String file :
                List.of("sales/d=1/a", "sales/d=2/a", "sales/_SUCCESS", "stock/a", ".sales.rondo-reserved/owner")) {
            create(file);
        }
        sales = lake.resolve("sales");
        aside = Files.createDirectory(lake.resolve(".sales.rondo-adding-8d1f")).resolve("out");
    }

    private void create(String file) throws IOException {
        Files.createDirectories(lake.resolve(file).getParent());
        Files.writeString(lake.resolve(file), file);
    }

    private int count(Storage storage, String path) throws IOException {
        return new InputFiles(
                        uri -> storage,
                        new PathResolution(true)::uri,
                        new BucketOutputs.Versions(),
                        true,
                        PartitionPruning.NONE)
                .of(lake + "/" + path)
                .size();
    }

    private Storage afterListing(Path directory, Executable change) {
        AtomicBoolean done = new AtomicBoolean();
        return (Storage) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutputStorage.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(local, arguments);
                    if (method.getName().equals("list")
                            && LocalStorage.path((String) arguments[0]).equals(directory)
                            && !done.getAndSet(true)) {
                        change.execute();
                    }
                    return result;
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*", "s*/d=1", "sales", "sales/", "sales/*", "sales/d=1/a", "{sales,stock}/*"})
    void aDirectoryThatIsSetAsideIsNeitherMissingNorEmpty(String path) throws IOException {
        assertTrue(count(local, path) > 0);
        Files.move(sales, aside);
        for (int i = 0; i < 2; i++) {
            RondoException refused = assertThrows(RondoException.class, () -> count(local, path));
            assertEquals("input-unreadable", refused.code());
            assertTrue(refused.getMessage().contains("rondo recover"), refused::getMessage);
            Files.createDirectories(sales);
        }
    }

    @Test
    void itsNeighboursAreRead() throws IOException {
        Files.move(sales, aside);
        assertEquals(1, count(local, "stock"));
        assertEquals(1, count(local, "st*"));
    }

    @Test
    void aDirectoryThatAJobHasYetToCreateIsMissing() throws IOException {
        Files.createDirectory(lake.resolve(".fresh.rondo-adding-77aa"));
        assertEquals(3, count(local, ""));
    }

    @Test
    void aDirectoryThatReturnsDuringTheListingIsRead() throws IOException {
        Files.move(sales, aside);
        assertEquals(3, count(afterListing(lake, () -> Files.move(aside, sales)), ""));
    }

    @Test
    void aCommitDuringTheListingIsSeenWhole() throws IOException {
        Storage storage = afterListing(sales.resolve("d=1"), () -> {
            create("sales/d=1/b");
            create("sales/d=2/b");
            Files.writeString(sales.resolve("_SUCCESS"), "of the next job");
        });
        assertEquals(4, count(storage, "sales"));
    }

    /** A position forgets the files that a listing lacks, so they would be read twice. */
    @Test
    void aDirectoryThatIsRenamedWhileItIsListedLosesNoFiles() throws IOException {
        int files = 2_000;
        for (int i = 0; i < files; i++) {
            Files.createFile(sales.resolve("f" + i));
        }
        int all = local.list(sales.toString()).size();
        for (int round = 0; round < 10; round++) {
            CompletableFuture<Boolean> renamed =
                    CompletableFuture.supplyAsync(() -> sales.toFile().renameTo(aside.toFile()));
            try {
                assertEquals(all, local.list(sales.toString()).size());
            } catch (NoSuchFileException e) {
                assertEquals(sales.toString(), e.getFile());
            }
            assertTrue(renamed.join());
            Files.move(aside, sales);
        }
    }
}
