package io.rondo.testing.linear;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a history is linearizable (Herlihy and Wing, 1990): whether each operation can be assigned a moment
 * between its call and its reply so that the model gives the same replies in that order. The search is that of Wing and
 * Gong (1993), with backtracking, and remembers which sets of operations led to which state (Lowe, 2017), like Knossos
 * and Porcupine. Operations without a reply may take effect at any time after their call, or at the very end, where
 * they affect no other.
 */
public final class Linearizability<S, O, R> {
    private final SequentialModel<S, O, R> model;
    private final List<RecordedOperation<O, R>> operations;
    private final long mostSteps;
    private final Set<Reached> reached = new HashSet<>();
    private final Deque<Chosen> chosen = new ArrayDeque<>();
    private final BitSet linearized = new BitSet();
    private final int answers;
    private int linearizedAnswers;
    private List<Integer> longest = List.of();

    /** The result. {@code explanation} is empty if the history is linearizable. */
    public record Result(Outcome outcome, String explanation) {}

    /** UNDECIDED means that the search reached its limit of steps. */
    public enum Outcome {
        LINEARIZABLE,
        NOT_LINEARIZABLE,
        UNDECIDED
    }

    private record Reached(BitSet operations, Object state) {}

    private final class Chosen {
        private final Event event;
        private final S before;

        Chosen(Event event, S before) {
            this.event = event;
            this.before = before;
        }
    }

    /** A call or reply in the linked list of events that are not explained yet. The list starts with a dummy. */
    private static final class Event {
        private final int operation;
        private final long at;
        /** The reply of a call; null for a reply. */
        private Event answer;

        private Event previous;
        private Event next;

        Event(int operation, long at) {
            this.operation = operation;
            this.at = at;
        }
    }

    private Linearizability(SequentialModel<S, O, R> model, List<RecordedOperation<O, R>> operations, long mostSteps) {
        this.model = model;
        this.operations = operations;
        this.mostSteps = mostSteps;
        this.answers = (int) operations.stream()
                .filter(operation -> operation.answer().isPresent())
                .count();
    }

    public static <S, O, R> Result check(
            SequentialModel<S, O, R> model, List<RecordedOperation<O, R>> operations, long mostSteps) {
        return new Linearizability<>(model, operations, mostSteps).search();
    }

    private Event events() {
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            RecordedOperation<O, R> operation = operations.get(i);
            Event call = new Event(i, operation.called());
            call.answer = new Event(i, operation.answer().isPresent() ? operation.returned() : Long.MAX_VALUE);
            events.add(call);
            events.add(call.answer);
        }
        // At equal times calls come before replies. Then the operations overlap, so the check never reports an error
        // that is none.
        events.sort(Comparator.comparingLong((Event event) -> event.at).thenComparing(event -> event.answer == null));
        Event head = new Event(-1, Long.MIN_VALUE);
        Event last = head;
        for (Event event : events) {
            last.next = event;
            event.previous = last;
            last = event;
        }
        return head;
    }

    private Result search() {
        Event head = events();
        S state = model.initial();
        Event at = head.next;
        for (long steps = 0; someAnswerIsLeft(); steps++) {
            if (steps > mostSteps) {
                return new Result(Outcome.UNDECIDED, "Not decided in " + mostSteps + " steps.");
            }
            // an operation must come before this reply, but none of the possible ones works, so step back
            if (at.answer == null) {
                if (chosen.isEmpty()) {
                    return new Result(Outcome.NOT_LINEARIZABLE, explanation());
                }
                Chosen last = chosen.pop();
                state = last.before;
                linearized.clear(last.event.operation);
                linearizedAnswers -= answered(last.event);
                putBack(last.event);
                at = last.event.next;
                continue;
            }
            Optional<S> next = step(state, at);
            if (next.isPresent()) {
                chosen.push(new Chosen(at, state));
                state = next.get();
                linearized.set(at.operation);
                linearizedAnswers += answered(at);
                takeOut(at);
                remember();
                at = head.next;
            } else {
                at = at.next;
            }
        }
        return new Result(Outcome.LINEARIZABLE, "");
    }

    /**
     * Returns the next state. Returns empty if the operation cannot be next, if the same operations have led to the
     * same state before, or if the operation has no reply and changes nothing now, since it may as well come at the
     * end.
     */
    private Optional<S> step(S state, Event call) {
        RecordedOperation<O, R> operation = operations.get(call.operation);
        Optional<S> next = model.step(state, operation.operation(), operation.answer());
        if (next.isEmpty() || operation.answer().isEmpty() && next.get().equals(state)) {
            return Optional.empty();
        }
        BitSet with = (BitSet) linearized.clone();
        with.set(call.operation);
        return reached.add(new Reached(with, next.get())) ? next : Optional.empty();
    }

    private boolean someAnswerIsLeft() {
        return linearizedAnswers < answers;
    }

    private int answered(Event call) {
        return operations.get(call.operation).answer().isPresent() ? 1 : 0;
    }

    private static void takeOut(Event call) {
        call.previous.next = call.next;
        call.next.previous = call.previous;
        call.answer.previous.next = call.answer.next;
        if (call.answer.next != null) {
            call.answer.next.previous = call.answer.previous;
        }
    }

    private static void putBack(Event call) {
        call.answer.previous.next = call.answer;
        if (call.answer.next != null) {
            call.answer.next.previous = call.answer;
        }
        call.previous.next = call;
        call.next.previous = call;
    }

    private void remember() {
        if (chosen.size() > longest.size()) {
            List<Integer> order = new ArrayList<>();
            chosen.descendingIterator().forEachRemaining(choice -> order.add(choice.event.operation));
            longest = order;
        }
    }

    /** Shows the longest possible order, and the operations that do not fit after it. */
    private String explanation() {
        StringBuilder text = new StringBuilder("No order of these operations explains their replies.\n");
        long begin = operations.isEmpty() ? 0 : operations.get(0).called();
        text.append("The longest partial order is:\n");
        longest.forEach(operation -> line(text, operation, begin));
        text.append("None of the remaining operations can be next:\n");
        for (int i = 0; i < operations.size(); i++) {
            if (!longest.contains(i)) {
                line(text, i, begin);
            }
        }
        return text.toString();
    }

    private void line(StringBuilder text, int number, long begin) {
        RecordedOperation<O, R> operation = operations.get(number);
        String end = operation.answer().isPresent() ? micros(operation.returned() - begin) : "?";
        text.append(String.format(
                Locale.ROOT,
                "  %12s to %12s us  client %d  %s -> %s%n",
                micros(operation.called() - begin),
                end,
                operation.client(),
                operation.operation(),
                operation.answer().map(Object::toString).orElse("not known")));
    }

    private static String micros(long nanos) {
        return String.format(Locale.ROOT, "%.1f", nanos / 1e3);
    }
}
