package io.rondo.dfs.hadoop;

import io.rondo.dfs.hadoop.Operations.Operation;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.ParentNotDirectoryException;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;
import org.apache.hadoop.hdfs.protocol.DSQuotaExceededException;
import org.apache.hadoop.hdfs.protocol.NSQuotaExceededException;
import org.apache.hadoop.security.AccessControlException;

/** Runs sequences of operations on HDFS and on the store, and shrinks a sequence on which they differ. Thread-safe. */
final class Comparison {
    /** The refusals that programs catch by their class. Where HDFS throws another one, the store may throw any. */
    private static final List<Class<?>> CAUGHT = List.of(
            FileNotFoundException.class,
            FileAlreadyExistsException.class,
            ParentNotDirectoryException.class,
            PathIsNotEmptyDirectoryException.class,
            AccessControlException.class,
            NSQuotaExceededException.class,
            DSQuotaExceededException.class);

    private final FileSystem hdfs;
    private final FileSystem store;

    /** @param sequence the operations up to the one that shows the difference */
    record Difference(List<Operation> sequence, Object onHdfs, Object inStore) {
        @Override
        public String toString() {
            return sequence.stream().map(Operation::text).collect(Collectors.joining("\n  ", "  ", "\n")) + "HDFS:  "
                    + shown(onHdfs, inStore) + "\nstore: " + shown(inStore, onHdfs);
        }

        private static String shown(Object outcome, Object other) {
            return outcome instanceof List<?> lines && other instanceof List<?> others && lines.size() > 4
                    ? lines.stream()
                            .filter(line -> !others.contains(line))
                            .toList()
                            .toString()
                    : outcome.toString().lines().findFirst().orElse("");
        }
    }

    Comparison() throws IOException {
        Configuration conf = new Configuration(SharedHdfs.client().getConf());
        conf.setInt("dfs.client.block.write.locateFollowingBlock.initial.delay.ms", 2);
        conf.setInt("dfs.client.block.write.locateFollowingBlock.retries", 20);
        conf.setInt("dfs.client.retry.window.base", 1);
        hdfs = FileSystem.newInstance(SharedHdfs.cluster().getURI(), conf);
        FileSystem shared = new RondoContract(new Configuration()).getTestFileSystem();
        conf = new Configuration(shared.getConf());
        conf.set("rondo.chunk-size", "64k");
        store = FileSystem.newInstance(shared.getUri(), conf);
    }

    Optional<Difference> firstDifference(List<Operation> sequence) throws IOException {
        List<Operation> all = new ArrayList<>(sequence);
        all.add(Operations.COMPARE_TREES);
        try (Subject oracle = new HdfsSubject(hdfs);
                Subject tested = new StoreSubject(store)) {
            for (int i = 0; i < all.size(); i++) {
                Operation operation = all.get(i);
                Object expected = outcome(operation, oracle);
                if (Stream.of(KnownDifference.values()).anyMatch(known -> known.skips(operation, expected))) {
                    continue;
                } else if (Stream.of(KnownDifference.values()).anyMatch(known -> known.ends(expected, oracle))) {
                    break;
                }
                Object actual = outcome(operation, tested);
                if (!agree(expected, actual)
                        && Stream.of(KnownDifference.values()).noneMatch(known -> known.excuses(expected, actual))) {
                    return Optional.of(new Difference(all.subList(0, i + 1), expected, actual));
                }
            }
        }
        return Optional.empty();
    }

    private static Object outcome(Operation operation, Subject subject) {
        try {
            return operation.action().on(subject);
        } catch (IOException | IllegalArgumentException refusal) {
            return refusal;
        }
    }

    private static boolean agree(Object expected, Object actual) {
        return expected instanceof Exception
                ? actual instanceof Exception
                        && CAUGHT.stream().allMatch(type -> !type.isInstance(expected) || type.isInstance(actual))
                : expected.equals(actual);
    }

    /** Leaves out runs of operations, from half of the sequence down to single ones, as long as some difference remains. */
    Difference shrink(Difference found) throws IOException {
        Difference smallest = found;
        for (int run = found.sequence().size() / 2; run > 0; run /= 2) {
            int from = 0;
            while (from + run < smallest.sequence().size()) {
                List<Operation> shorter = new ArrayList<>(smallest.sequence());
                shorter.subList(from, from + run).clear();
                Optional<Difference> remaining = firstDifference(shorter);
                if (remaining.isPresent()
                        && remaining.get().sequence().size()
                                < smallest.sequence().size()) {
                    smallest = remaining.get();
                } else {
                    from += run;
                }
            }
        }
        return smallest;
    }
}
