package io.rondo.jobmaster.client.protocol;

import io.rondo.base.text.Excerpt;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.stage.Operation;
import io.rondo.engine.planned.stage.Operator;
import io.rondo.engine.planned.stage.Reasons;
import io.rondo.engine.planned.stage.Shuffle;
import io.rondo.engine.planned.stage.Stage;
import io.rondo.engine.planned.stage.StageGraph;
import io.rondo.engine.recorded.graph.Call;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.jobmaster.client.protocol.StageDescription.Feed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Makes the {@link StageDescription}s of a plan whose steps know their calls. */
record StageDescriber(StageGraph graph, StageNumbers numbers) {
    private static final int MAX_NAMES = 3;
    private static final int MAX_NAME = 160;
    private static final String TO_SHUFFLE = "to shuffle";

    /** What all operators of one line do in a stage. */
    private static final class Work {
        final Set<String> names = new LinkedHashSet<>();
        final Set<String> runs = new LinkedHashSet<>();
        String note = "";
    }

    StageDescription describe(Stage stage) {
        List<Operator> operators = operators(stage);
        return new StageDescription(steps(operators), 0, feeds(stage, operators));
    }

    /** In the order of their ids, so each comes after its inputs. */
    private List<Operator> operators(Stage stage) {
        BitSet reached = new BitSet();
        stage.heads().forEach(reached::set);
        for (int id = reached.nextSetBit(0); id >= 0; id = reached.nextSetBit(id + 1)) {
            graph.operators().get(id).consumers().forEach(reached::set);
        }
        return reached.stream().mapToObj(graph.operators()::get).toList();
    }

    private List<StepDescription> steps(List<Operator> operators) {
        Map<Call, Work> lines = new LinkedHashMap<>();
        for (Operator operator : operators) {
            Work work = new Work();
            for (Call call : shownCalls(operator)) {
                work = lines.computeIfAbsent(call, first -> new Work());
                if (!call.subject().isEmpty()) {
                    work.names.add(call.subject());
                }
            }
            work.names.addAll(places(operator.operation()));
            new Reasons(graph).of(operator).ifPresent(work.runs::add);
            String note = note(operator.operation());
            if (work.note.isEmpty() || (work.note.equals(TO_SHUFFLE) && !note.isEmpty())) {
                work.note = note;
            }
        }
        return lines.entrySet().stream()
                .map(line -> step(line.getKey(), line.getValue()))
                .toList();
    }

    /** The number of reducers shows in the number of tasks. */
    private static List<Call> shownCalls(Operator operator) {
        List<Call> calls = operator.step().calls();
        return calls.size() < 2
                ? calls
                : calls.stream().filter(call -> !call.verb().equals("reducers")).toList();
    }

    private List<String> places(Operation operation) {
        if (operation instanceof Operation.Read read) {
            InputPlan<?, ?> input = graph.plan().inputs().get(read.input());
            return input.files().isPresent()
                    ? input.paths()
                    : List.of(String.valueOf(input.origin().name()));
        }
        return operation instanceof Operation.Write write
                ? List.of(
                        graph.plan().outputs().get(write.output()).destination().name())
                : List.of();
    }

    private static String note(Operation operation) {
        if (operation instanceof Operation.HashJoin) {
            return "broadcast";
        } else if (operation instanceof Operation.MergeJoin) {
            return "sort-merge";
        } else if (operation instanceof Operation.BucketJoin) {
            return "hash";
        } else if (operation instanceof Operation.ChooseJoin) {
            return "choose strategy";
        } else if (operation instanceof Operation.ChooseRanges) {
            return "choose key ranges";
        }
        return operation instanceof Operation.Send ? TO_SHUFFLE : "";
    }

    private static StepDescription step(Call call, Work work) {
        List<String> names = work.names.stream()
                .limit(MAX_NAMES)
                .map(name -> shortened(Passwords.hiddenIn(name)))
                .toList();
        return new StepDescription(
                call.verb(),
                names,
                work.names.size() - names.size(),
                work.note,
                shortened(call.file()),
                call.line(),
                shortened(String.join(", ", work.runs)));
    }

    private static String shortened(String name) {
        return name.length() <= MAX_NAME
                ? name
                : Excerpt.shortened(name, MAX_NAME / 2) + Excerpt.end(name, MAX_NAME / 2);
    }

    private List<Feed> feeds(Stage stage, List<Operator> operators) {
        Map<Integer, Integer> taken = new HashMap<>(); // the "unless" of each shuffle, by its id
        for (Operator operator : operators) {
            if (operator.operation() instanceof Operation.HashJoin join) {
                taken.putIfAbsent(join.right().id(), mergingStage(operator));
            } else if (operator.operation() instanceof Operation.MergeJoin join) {
                taken.put(join.right().id(), Feed.ALWAYS);
            } else if (operator.operation() instanceof Operation.BucketJoin join) {
                taken.put(join.right().id(), Feed.ALWAYS);
            } else if (operator.operation() instanceof Operation.Receive receive) {
                taken.put(receive.shuffle().id(), Feed.ALWAYS);
            }
            operator.step()
                    .lookups()
                    .forEach(table -> taken.put(graph.lookups().get(table).id(), Feed.ALWAYS));
        }
        List<Feed> feeds = new ArrayList<>();
        for (int index : Stream.concat(stage.reads().stream(), stage.awaits().stream())
                .distinct()
                .toList()) {
            Stage sender = graph.stages().get(index);
            List<Shuffle> sent = sender.sends();
            for (int i = 0; i < sent.size(); i++) {
                if (taken.containsKey(sent.get(i).id())) {
                    feeds.add(new Feed(
                            numbers.of(sender), i, taken.get(sent.get(i).id())));
                }
            }
        }
        return feeds;
    }

    /** The number of the stage that runs a join unless its planning stage chooses the broadcast. */
    private int mergingStage(Operator hashJoin) {
        return graph.stages().stream()
                .filter(stage -> stage.planner() != Operator.NONE
                        && graph.operators().get(stage.planner()).step().id()
                                == hashJoin.step().id())
                .mapToInt(numbers::of)
                .findFirst()
                .orElse(Feed.ALWAYS);
    }
}
