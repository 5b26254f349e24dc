package io.rondo.mapreduce.program;

import io.rondo.engine.recorded.graph.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.lib.input.MultipleInputs;
import org.apache.hadoop.mapreduce.lib.map.MultithreadedMapper;

/** Names a job's mapper, combiner and reducer for the plan that people see. It loads none of them. */
record StepNames(JobConf conf) {
    List<Call> ofMap() {
        List<Call> calls = new ArrayList<>(List.of(call("map", mapper())));
        if (conf.getNumReduceTasks() > 0) {
            program("combine")
                    .or(() -> named("mapred.combiner.class"))
                    .or(() -> named(MRJobConfig.COMBINE_CLASS_ATTR))
                    .ifPresent(name -> calls.add(call("combine", name)));
        }
        return calls;
    }

    List<Call> ofReduce() {
        String key = conf.getUseNewReducer() ? MRJobConfig.REDUCE_CLASS_ATTR : "mapred.reducer.class";
        return List.of(call("reduce", program("reduce").or(() -> named(key)).orElse("")));
    }

    private String mapper() {
        String name = program("map")
                .or(() -> named(conf.getUseNewMapper() ? MRJobConfig.MAP_CLASS_ATTR : "mapred.mapper.class"))
                .orElse("");
        return switch (name) {
            case "MultithreadedMapper" -> named(MultithreadedMapper.MAP_CLASS).orElse(name);
            case "DelegatingMapper" ->
                Stream.of(conf.getTrimmedStrings(MultipleInputs.DIR_MAPPERS)) // each is PATH;CLASS
                        .map(entry -> simple(entry.substring(entry.lastIndexOf(';') + 1)))
                        .distinct()
                        .collect(Collectors.joining(", "));
            default -> name;
        };
    }

    /**
     * The first word of a command of Streaming, which has encoded it as in a URL. The others may be secrets, and the
     * plan outlives the job's files.
     */
    private Optional<String> program(String role) {
        return Optional.ofNullable(conf.getRaw("stream." + role + ".streamprocessor"))
                .map(command -> command.replaceFirst("^(\\+|\\w+%3D[^+]*)*(?:[^+]*%2F)?([\\w.-]*).*", "$2"));
    }

    private Optional<String> named(String key) {
        return Optional.ofNullable(conf.getTrimmed(key)).map(StepNames::simple);
    }

    private static String simple(String className) {
        return className.replaceFirst(".*[.$](?=\\D)", "");
    }

    private static Call call(String verb, String name) {
        return new Call(verb, name, "", 0);
    }
}
