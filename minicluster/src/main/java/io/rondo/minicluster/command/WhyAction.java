package io.rondo.minicluster.command;

import io.rondo.base.text.Json;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.profile.Diagnosis;
import io.rondo.jobmaster.client.profile.Finding;
import io.rondo.jobmaster.client.protocol.JobProfile;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code bin/jobs why}: says why a job took as long as it did, and what to change. */
final class WhyAction {
    private WhyAction() {}

    static String text(JobProfile job) {
        Diagnosis diagnosis = Diagnosis.of(job);
        StringBuilder text = new StringBuilder(diagnosis.summary());
        for (Finding finding : diagnosis.findings()) {
            text.append("\n" + finding.cause().title() + ", up to " + Quantities.duration(finding.millis()) + ":\n  "
                    + finding.evidence() + "\n  " + finding.advice());
        }
        return diagnosis.findings().isEmpty() ? text + "\nNo single cause stands out." : text.toString();
    }

    static String json(JobProfile job) {
        Diagnosis diagnosis = Diagnosis.of(job);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("job", job.status().job());
        fields.put("state", job.status().state());
        fields.put("millis", job.millis());
        fields.put("summary", diagnosis.summary());
        fields.put(
                "findings", diagnosis.findings().stream().map(WhyAction::fields).toList());
        return Json.of(fields);
    }

    private static Map<String, Object> fields(Finding finding) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("cause", finding.cause());
        fields.put("stage", finding.stage());
        fields.put("millis", finding.millis());
        fields.put("evidence", finding.evidence());
        fields.put("advice", finding.advice());
        return fields;
    }
}
