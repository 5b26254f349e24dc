package io.rondo.mapreduce.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.recorded.graph.Call;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.TextInputFormat;
import org.apache.hadoop.mapred.lib.InverseMapper;
import org.apache.hadoop.mapred.lib.MultipleInputs;
import org.apache.hadoop.mapred.lib.TokenCountMapper;
import org.junit.jupiter.api.Test;

class StepNamesTest {
    private final JobConf conf = new JobConf(false);

    private List<String> ofMap() {
        return new StepNames(conf).ofMap().stream().map(Call::subject).toList();
    }

    @Test
    void severalInputsShowTheirMappers() {
        MultipleInputs.addInputPath(conf, new Path("/a"), TextInputFormat.class, TokenCountMapper.class);
        MultipleInputs.addInputPath(conf, new Path("/b"), TextInputFormat.class, InverseMapper.class);
        assertEquals(List.of("TokenCountMapper, InverseMapper"), ofMap());
    }

    @Test
    void aCommandShowsOnlyItsProgram() {
        for (String command : List.of("count.py", " ./count.py --key /x/y", "KEY=a/b /usr/bin/count.py|sort")) {
            conf.set("stream.map.streamprocessor", URLEncoder.encode(command, StandardCharsets.UTF_8));
            assertEquals(List.of("count.py"), ofMap(), command);
        }
    }
}
