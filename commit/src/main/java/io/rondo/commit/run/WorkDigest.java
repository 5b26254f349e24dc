package io.rondo.commit.run;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.targets.LoadWork;
import io.rondo.engine.planned.targets.RunIds;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Tells whether a run repeats another: whether it has the same program, jars, arguments, settings of its own, side
 * files, inputs and outputs. What differs between two containers is left out: the numbers of devices and inodes, the
 * engine's settings, and how files are cut into splits.
 */
final class WorkDigest {
    private WorkDigest() {}

    static String of(JobSubmission submission, List<InputSplit> splits) {
        return of(submission, splits, submission.outputs());
    }

    static String of(JobSubmission submission, List<InputSplit> splits, List<OutputTarget> outputs) {
        Set<String> parts = new TreeSet<>();
        Set<String> secrets = new TreeSet<>();
        parts.add("program " + submission.code().programClass());
        List<String> arguments = submission.code().arguments();
        List<String> shown = withoutPasswords(submission.code());
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (word.equals(shown.get(i))) {
                parts.add("argument " + i + " " + delimited(word));
            } else {
                String option = i > 0 && arguments.get(i - 1).startsWith("-") ? arguments.get(i - 1) : "";
                secrets.add("argument " + i + " " + delimited(Passwords.withoutLogins(option, word)));
            }
        }
        for (Map.Entry<String, String> setting : submission.settings().entrySet()) {
            String key = setting.getKey();
            if (!key.startsWith("rondo.")) {
                String value = setting.getValue();
                if (value.equals(Passwords.hiddenInSetting(key, value))) {
                    parts.add("setting " + delimited(key) + delimited(value));
                } else {
                    secrets.add("setting " + delimited(key) + delimited(Passwords.withoutLogins(key, value)));
                }
            }
        }
        for (Artifact artifact : submission.code().jars()) {
            if (artifact.kind().equals("file")) {
                parts.add("side file " + artifact.name() + " " + artifact.sha256());
            } else {
                parts.add("jar " + contentOf(artifact)); // a temporary one has another name each time
            }
        }
        for (OutputTarget output : outputs) {
            if (!output.name().startsWith(RunIds.OUTPUT)) { // a dead run of 0.7.0 has no list beside its directory
                parts.add("output " + output.uri());
            }
        }
        for (InputSplit split : splits) {
            for (FileSlice slice : split.slices()) {
                String lengthAndTime =
                        slice.identity().substring(slice.identity().indexOf('/') + 1);
                parts.add("file " + slice.uri() + " " + lengthAndTime);
            }
            if (split.ofSource().isPresent()) {
                parts.add("split "
                        + HexFormat.of().formatHex(split.ofSource().get().bytes()));
            }
        }
        String plain = of(String.join("\n", parts));
        return secrets.isEmpty() ? plain : LoadWork.slowDigest(String.join("\n", secrets), plain);
    }

    private static String delimited(String text) {
        return text.length() + ":" + text;
    }

    private static String contentOf(Artifact jar) {
        try {
            return of(LoadWork.entriesOf(LocalStorage.path(jar.uri())));
        } catch (IOException e) {
            return jar.sha256(); // the job's tasks say what is wrong with it
        }
    }

    static String of(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Most arguments are plain paths, and need no search. */
    private static List<String> withoutPasswords(ProgramCode code) {
        for (String word : code.arguments()) {
            if (word.startsWith("-") || word.contains(" ") || word.contains("=") || word.contains(":")) {
                return code.shownArguments();
            }
        }
        return code.arguments();
    }
}
