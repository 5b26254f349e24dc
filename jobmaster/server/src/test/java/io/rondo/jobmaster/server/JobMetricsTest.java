package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.metrics.Readings;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobMetricsTest {
    @Test
    void ofAThousandQueuesTheBusiestAreNamedAndTheOthersSummed() {
        Readings out = new Readings();
        JobMetrics.queues(
                new QueueProtocol.QueueList(
                        IntStream.range(0, 1000)
                                .mapToObj(i -> new QueueProtocol.QueueInfo(QueueRule.of("user.p" + i), 1, 0, i))
                                .toList(),
                        0),
                out);

        Map<String, Double> jobs = out.all().stream()
                .filter(one -> one.name().equals("rondo_queue_jobs"))
                .collect(Collectors.toMap(one -> one.labels().get("queue"), Readings.Reading::value));
        assertEquals(51, jobs.size());
        assertEquals(1, jobs.get("user.p999"));
        assertEquals(950, jobs.get("(others)"));
    }
}
