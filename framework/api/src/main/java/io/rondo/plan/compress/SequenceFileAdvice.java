package io.rondo.plan.compress;

import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** What the readers of other formats say about a SequenceFile. */
public final class SequenceFileAdvice {
    static final String TO_READ =
            "Read it with io.rondo.mapreduce.HadoopFormats.sequenceFile, or look at it with bin/fs -text URI";

    private static final byte[] MAGIC = {'S', 'E', 'Q', 6};

    private SequenceFileAdvice() {}

    /** A clause without a full stop; empty if the file is no SequenceFile. */
    public static Optional<String> about(InputFile file) throws IOException {
        return Arrays.equals(MAGIC, Compressions.head(file, MAGIC.length))
                ? Optional.of("it is a Hadoop SequenceFile. " + TO_READ)
                : Optional.empty();
    }
}
