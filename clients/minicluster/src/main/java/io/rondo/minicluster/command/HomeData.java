package io.rondo.minicluster.command;

import io.rondo.base.config.UserHome;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The directory of a minicluster that was given none: the first of {@code minicluster}, {@code minicluster-2} and so on in the user's home
 * that no other one has.
 *
 * @param claim has the lock of a file beside the directory, since the cluster locks the directory itself only once it starts
 */
record HomeData(Path directory, FileChannel claim) implements AutoCloseable {
    static HomeData take() {
        Path home = UserHome.directory();
        try {
            Files.createDirectories(home);
            for (int number = 1; ; number++) {
                String name = number == 1 ? "minicluster" : "minicluster-" + number;
                FileChannel claim = FileChannel.open(
                        home.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                if (claim.tryLock() != null) {
                    return new HomeData(home.resolve(name), claim);
                }
                claim.close();
            }
        } catch (IOException e) {
            throw RondoException.user(
                    ErrorCode.FOLDER_UNUSABLE.text(),
                    "The minicluster cannot keep its data in " + home + ": " + e + ". Name a directory with --data.",
                    e);
        }
    }

    @Override
    public void close() throws IOException {
        claim.close();
    }
}
