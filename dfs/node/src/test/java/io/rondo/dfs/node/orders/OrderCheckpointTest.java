package io.rondo.dfs.node.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node remembers of delete orders and namespace leaders. */
class OrderCheckpointTest {
    @TempDir
    Path directory;

    private OrderCheckpoint open() {
        return new OrderCheckpoint(List.of(directory), DiskOperations.REAL, () -> List.of(directory));
    }

    @Test
    void aReplacedNamespaceLeaderIsNotObeyedEvenAfterARestart() throws IOException {
        OrderCheckpoint checkpoint = open();
        assertTrue(checkpoint.promise(3));
        assertTrue(checkpoint.promise(3), "it may order more than once");
        assertFalse(checkpoint.promise(2));
        OrderCheckpoint restarted = open();
        assertFalse(restarted.promise(2));
        assertTrue(restarted.promise(4));
        assertFalse(restarted.promise(3));
    }

    @Test
    void executedOrdersAreKnownAfterARestart() throws IOException {
        OrderCheckpoint checkpoint = open();
        checkpoint.join("", "cluster");
        checkpoint.executed(7);
        checkpoint.executed(5); // late
        OrderCheckpoint restarted = open();
        assertEquals(7, restarted.deletedThrough());
        assertEquals("cluster", restarted.cluster());
    }

    /** Otherwise an older copy of ZooKeeper's data would go unnoticed after a restart of all nodes. */
    @Test
    void theLengthOfTheJournalIsKnownAfterARestart() throws IOException {
        OrderCheckpoint checkpoint = open();
        checkpoint.join("", "cluster");
        checkpoint.learn(100);
        checkpoint.learn(90);
        assertEquals(100, checkpoint.journaled());
        assertEquals(0, open().journaled(), "not each report costs a write");
        for (int i = 0; i < 10; i++) {
            checkpoint.learn(100);
        }
        assertEquals(100, open().journaled());
        checkpoint.learn(101);
        checkpoint.executed(1);
        assertEquals(101, open().journaled(), "written with the next other change");
    }

    /**
     * A single flipped bit once made a node claim that the journal was not the latest, whereupon the store refused all
     * writes.
     */
    @Test
    void aDamagedFileIsNotBelieved() throws IOException {
        OrderCheckpoint book = open();
        book.join("", "cluster");
        book.executed(6);
        Path file = directory.resolve("orders");
        String text = Files.readString(file);
        for (String damaged : List.of(text.replace("6", "7"), text.replaceFirst("^0", "1"), "", text.substring(1))) {
            Files.writeString(file, damaged);
            RondoException refused = assertThrows(RondoException.class, this::open, damaged);
            assertTrue(refused.getMessage().contains("Delete the file"), refused::getMessage);
        }
        Files.writeString(file, "0 6 cluster"); // as earlier versions wrote it
        assertEquals(6, open().deletedThrough());
    }
}
