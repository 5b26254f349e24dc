package io.rondo.cli;

import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.profile.Diagnosis;
import io.rondo.jobmaster.client.profile.Finding;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.JobProfile;

/** {@code bin/jobs why}: says why a job took as long as it did, and what to change. */
final class WhyAction {
    private WhyAction() {}

    static String text(JobProfile job) {
        Diagnosis diagnosis = Diagnosis.of(job);
        StringBuilder text =
                new StringBuilder(state(job.status().job(), job.status().state()) + diagnosis.summary());
        for (Finding finding : diagnosis.findings()) {
            text.append("\n" + finding.cause().title() + ", up to " + Quantities.duration(finding.millis()) + ":\n  "
                    + finding.evidence() + "\n  " + finding.advice());
        }
        return diagnosis.findings().isEmpty() ? text + "\nNo single cause stands out." : text.toString();
    }

    static String json(JobProfile job) {
        Diagnosis diagnosis = Diagnosis.of(job);
        return new JsonObject()
                .with("job", job.status().job())
                .with("state", job.status().state())
                .with("millis", job.millis())
                .with("summary", diagnosis.summary())
                .with(
                        "findings",
                        diagnosis.findings().stream().map(WhyAction::fields).toList())
                .toString();
    }

    private static JsonObject fields(Finding finding) {
        return new JsonObject()
                .with("cause", finding.cause())
                .with("stage", finding.stage())
                .with("millis", finding.millis())
                .with("evidence", finding.evidence())
                .with("advice", finding.advice());
    }

    /** Whoever asks this about a failed job most likely wants to know why it failed. */
    private static String state(String job, JobState state) {
        return switch (state) {
            case SUCCEEDED -> "";
            case FAILED -> job + " failed; bin/jobs show " + job + " says why. This is where its time went.\n";
            case KILLED -> job + " was killed. This is where its time went.\n";
            default -> job + " has not ended. This is where its time has gone so far.\n";
        };
    }
}
