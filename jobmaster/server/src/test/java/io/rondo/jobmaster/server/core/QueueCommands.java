package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import java.util.List;

/** Makes the commands of {@code bin/jobs queue}. */
final class QueueCommands {
    private QueueCommands() {}

    static JobCommand set(String line) {
        return new JobCommand.ChangeQueues(
                new QueueProtocol.ChangeQueues(List.of(QueueRule.parse(List.of(line.split(" ")))), List.of(), false));
    }

    static JobCommand remove(String queue) {
        return new JobCommand.ChangeQueues(new QueueProtocol.ChangeQueues(List.of(), List.of(queue), false));
    }
}
