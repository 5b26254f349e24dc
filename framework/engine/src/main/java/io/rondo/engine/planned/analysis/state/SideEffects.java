package io.rondo.engine.planned.analysis.state;

import io.rondo.engine.planned.analysis.code.KnownClasses;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The {@linkplain Traced#origins origins} of what a function does besides returning its result. A side effect is a
 * failure, or a call that leaves the program's own code and may change something lasting. Logging is none.
 *
 * <p>A call whose result is dropped is certainly made for its effect. Any other may only compute a log line's text.
 */
final class SideEffects {
    /** What decides whether a certain effect takes place. */
    final Set<Object> certain = new LinkedHashSet<>();
    /** The same for failures, and for the certain effects that are given a part of the record. */
    final Set<Object> ofRecord = new LinkedHashSet<>();
    /** What decides any branch. */
    final Set<Object> tested = new LinkedHashSet<>();
    /** What decides any effect, or is handed to one along with the record. */
    final Set<Object> possible = new LinkedHashSet<>();
    /** What is handed to any effect. */
    final Set<Object> arguments = new LinkedHashSet<>();
    /** What decides whether a line is logged, or what it says. */
    final Set<Object> logged = new LinkedHashSet<>();

    void failure(Site site) {
        List<Condition> conditions = site.conditions();
        possible.addAll(conditions);
        if (site.isInOwnCode() && !conditions.isEmpty()) {
            ofRecord.add(conditions.get(conditions.size() - 1));
        }
    }

    void call(Site site, Class<?> type, MethodInsnNode call, List<Traced> operands) {
        Traced receiver = call.getOpcode() == Opcodes.INVOKESTATIC ? Traced.NOTHING : operands.get(0);
        boolean dropsResult = !site.usesResult || call.desc.endsWith(")V");
        if (LibraryCall.logs(type, call, receiver)) {
            logged.addAll(site.conditions());
            logged.addAll(site.within(operands));
        } else if (site.isInOwnCode() && mayHaveEffect(site, type, call, receiver, dropsResult)) {
            boolean isContainer = LibraryCall.isContainer(type);
            Set<Object> given = site.within(operands.subList(isContainer ? 1 : 0, operands.size()));
            boolean takesRecord = Traced.hasArguments(given);
            arguments.addAll(given);
            possible.addAll(site.conditions());
            if (takesRecord && !isContainer) {
                possible.addAll(given);
            }
            boolean isNew = !receiver.lasts() && receiver.objects().stream().anyMatch(object -> object.type != null);
            if (dropsResult && !isNew && (takesRecord || !isContainer)) {
                certain.addAll(site.conditions());
                ofRecord.addAll(takesRecord ? site.conditions() : List.of());
            }
        }
    }

    private static boolean mayHaveEffect(
            Site site, Class<?> type, MethodInsnNode call, Traced receiver, boolean dropsResult) {
        if (LibraryCall.isContainer(type)) {
            // A change to the container that was tested only keeps the state up to date.
            return receiver.lasts()
                    && LibraryCall.changesContent(call.name)
                    && !call.name.equals("set")
                    && site.conditions().stream()
                            .flatMap(condition -> condition.tested().stream())
                            .noneMatch(origin -> origin instanceof Cell cell
                                    && receiver.objects().contains(cell.owner));
        } else if (KnownClasses.isConfined(call)
                || type.isEnum()
                || (LibraryCall.isKnown(type) && !call.owner.contains("/io/"))) {
            return dropsResult && receiver.lasts();
        }
        return dropsResult || !(type == System.class || type == Thread.class || type == Runtime.class);
    }
}
