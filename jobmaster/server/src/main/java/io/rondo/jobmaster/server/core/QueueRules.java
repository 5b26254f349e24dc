package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Quantities;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.QueueProtocol.ChangeQueues;
import io.rondo.jobmaster.client.protocol.QueueRule;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rules of all queues, as one immutable value. */
final class QueueRules {
    static final QueueRules NONE = new QueueRules(List.of());

    private final Map<String, QueueRule> byName = new TreeMap<>();

    QueueRules(Collection<QueueRule> rules) {
        for (QueueRule rule : rules) {
            byName.put(rule.name(), rule);
        }
    }

    /** Sorted by name. */
    List<QueueRule> all() {
        return List.copyOf(byName.values());
    }

    /** The rule of any queue, with all properties. */
    QueueRule inForce(String queue) {
        QueueRule own = given(queue);
        return (QueueRule.isPersonal(queue) ? own.over(given(QueueRule.EVERY_PERSON)) : own).over(QueueRule.DEFAULT);
    }

    private QueueRule given(String queue) {
        return byName.getOrDefault(queue, QueueRule.of(queue));
    }

    private boolean exists(String queue) {
        return QueueRule.isPersonal(queue) || byName.containsKey(queue);
    }

    /** Throws a USER error unless the job's queue exists, is open to its user, who is in these groups, and allows its memory. */
    void admit(JobSubmission job, List<String> groups) {
        String queue = job.queue();
        if (!exists(queue)) {
            throw RondoException.user(
                    "no-such-queue",
                    "There is no queue " + TextLimits.shortened(queue)
                            + ". bin/jobs queue lists those that are there.");
        }
        if (!given(queue).admits(job.user(), groups)) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "Permission denied: user=" + job.user() + " may not submit to the queue "
                            + TextLimits.shortened(queue) + ". bin/jobs queue shows who may.");
        }
        long asked = job.requests().memory();
        long most = inForce(queue).memoryLimit().orElse(asked);
        if (asked > most) {
            throw RondoException.user(
                    "too-much-memory",
                    "The job asks for " + Quantities.bytes(asked) + " for each task, and the queue "
                            + TextLimits.shortened(queue) + " allows " + Quantities.bytes(most)
                            + ". Lower rondo.task-memory, or choose another queue: bin/jobs queue lists their limits.");
        }
    }

    /**
     * The record of a change, or none if all stays as it is. Throws a USER error if the change cannot be made.
     *
     * @param active the unfinished jobs
     */
    List<JobRecord> decide(ChangeQueues change, Collection<Job> active) {
        Map<String, QueueRule> rules = new HashMap<>(change.replace() ? Map.of() : byName);
        change.remove().forEach(rules::remove);
        for (QueueRule rule : change.set()) {
            rule.check();
            rules.merge(rule.name(), rule, (before, given) -> given.over(before));
        }
        QueueRules next = new QueueRules(rules.values());
        for (Job job : active) {
            String queue = job.submission().queue();
            if (exists(queue) && !next.exists(queue)) {
                throw RondoException.user(
                        "queue-in-use",
                        "The queue " + queue + " cannot be removed, since " + job.id()
                                + " is in it. Wait for its jobs or kill them. Nothing was changed.");
            }
        }
        JobRecord record = new JobRecord.QueuesChanged(next.all());
        if (SubmissionRules.encodedBytes(record) > SubmissionRules.MAX_BYTES) {
            throw RondoException.user(
                    "too-many-queues",
                    "The rules of all queues may take " + SubmissionRules.MAX_BYTES
                            + " bytes. Name @groups as submitters, and give one rule to user.* instead of one to each person.");
        }
        return next.byName.equals(byName) ? List.of() : List.of(record);
    }
}
