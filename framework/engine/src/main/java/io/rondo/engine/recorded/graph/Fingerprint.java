package io.rondo.engine.recorded.graph;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The digest of a plan's structure. It leaves out lambdas, whose names differ between JVMs. */
final class Fingerprint {
    /** Codecs are named after their classes. Stored fingerprints have this package for the keys and states of the engine. */
    private static final String STORED_PACKAGE = "io.rondo.plan.";

    private Fingerprint() {}

    static String of(JobPlan plan) {
        StringBuilder text = new StringBuilder(plan.name());
        for (InputPlan<?, ?> input : plan.inputs()) {
            text.append("\nread ")
                    .append(input.paths())
                    .append(' ')
                    .append(input.files().map(files -> files.format().name()).orElseGet(input.origin()::name));
        }
        for (Step step : plan.steps()) {
            text.append('\n').append(step.verb()).append(step.inputs()).append(step.lookups());
            if (step.action() instanceof Action.Gather gather) {
                append(gather.format(), text);
            } else if (step.action() instanceof Action.Broadcast broadcast) {
                append(broadcast.format(), text);
            } else if (step.action() instanceof Action.Join join) {
                append(join.left(), text);
                append(join.right(), text);
            }
        }
        for (OutputPlan<?, ?> output : plan.outputs()) {
            text.append("\nwrite ")
                    .append(output.name())
                    .append(' ')
                    .append(output.destination().name());
            output.files()
                    .ifPresent(files -> text.append(' ').append(files.format().name()));
            output.namedPartitions().forEach(path -> text.append(' ').append(path));
        }
        if (!plan.runId().isEmpty()) {
            text.append("\nrun ").append(plan.runId());
        }
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(text.toString()
                            .replace("io.rondo.engine.recorded.", STORED_PACKAGE)
                            .getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static void append(ShuffleFormat format, StringBuilder text) {
        text.append(' ')
                .append(format.keys().name())
                .append(' ')
                .append(format.values().name());
        text.append(format.fold().isPresent()).append(format.partitioner().isPresent());
        text.append(format.totalOrder()).append(format.partitions());
    }
}
