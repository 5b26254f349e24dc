package io.rondo.engine.planned.analysis.state;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The reads and writes of {@link Places} in one call of a method: which of them carry a count, and which start anew. */
final class Accesses {
    /** Begins the name of what a lambda has captured. */
    static final String CAPTURED = "captured ";

    private static final Pattern FILLING = Pattern.compile("fill|setAll|arraycopy|get(Chars|Bytes)?|read\\w*");

    private final Places places;
    private final InsnList code;

    /** Null in the function itself. */
    private final Site caller;

    private final Set<Reset> resets = new HashSet<>();

    record Site(Accesses method, AbstractInsnNode instruction) {}

    /** It covers all places whose names begin with this one's. */
    private record Reset(String place, int index) {}

    Accesses(Places places, InsnList code, Site caller) {
        this.places = places;
        this.code = code;
        this.caller = caller;
    }

    Mark read(String place, AbstractInsnNode at) {
        return Mark.held(place).countedIf(remembers(place, at));
    }

    private boolean remembers(String place, AbstractInsnNode at) {
        return places.isSuspect(place) && !(caller != null && places.wasReset(place)) && !isResetBefore(place, at);
    }

    void write(String place, AbstractInsnNode at, Mark value) {
        if (value.isCount()) {
            places.markCarrying(place);
        } else {
            reset(place, at);
        }
    }

    private void reset(String place, AbstractInsnNode at) {
        places.markReset(place);
        resets.add(new Reset(place, code.indexOf(at)));
    }

    /** Whether each way to an instruction passes a reset: one stands before it, and no jump lands between the two. */
    private boolean isResetBefore(String place, AbstractInsnNode at) {
        int end = code.indexOf(at);
        return resets.stream()
                        .anyMatch(reset -> place.startsWith(reset.place)
                                && reset.index < end
                                && targetsOfJumpsBefore(reset.index)
                                        .noneMatch(target -> target > reset.index && target <= end))
                || (caller != null && caller.method.isResetBefore(place, caller.instruction));
    }

    private boolean isUnconditional(AbstractInsnNode at) {
        return targetsOfJumpsBefore(code.indexOf(at)).findAny().isEmpty()
                && (caller == null || caller.method.isUnconditional(caller.instruction));
    }

    private IntStream targetsOfJumpsBefore(int end) {
        return IntStream.range(0, end)
                .filter(i -> code.get(i) instanceof JumpInsnNode)
                .map(i -> code.indexOf(((JumpInsnNode) code.get(i)).label));
    }

    /** Whether this method of the JDK overwrites an array that it is given. */
    static boolean fills(String method) {
        return FILLING.matcher(method).matches();
    }

    /** Returns whether the JDK gets a container that remembers. It may also fill an array. */
    boolean handOver(MethodInsnNode call, AbstractInsnNode at, List<Mark> arguments) {
        boolean remembers = false;
        for (String place :
                arguments.stream().map(Mark::place).filter(Objects::nonNull).toList()) {
            if (fills(call.name)) {
                reset(place + "[", at);
                places.markScratch(Places.contentOf(place));
            }
            remembers |= remembers(Places.contentOf(place), at);
        }
        return remembers;
    }

    Mark callContainer(MethodInsnNode call, AbstractInsnNode at, List<Mark> arguments) {
        String container = arguments.get(0).place();
        String content = Places.contentOf(container);
        Mark result = read(content, at);
        Mark last = arguments.get(arguments.size() - 1);
        if (call.name.matches("clear|reset") && arguments.size() == 1) {
            reset(container, at);
            places.markReset(content);
            places.markScratch(container + Places.SIZE);
        } else if (call.owner.endsWith("Map")) {
            return callMap(call, at, container, last, result);
        } else if (Places.changes(call.name) && !mayBeLoading(call, at, container)) {
            places.markCarrying(content);
            if (call.name.equals("set") && call.owner.contains("/Atomic")) {
                write(content, at, last);
            }
        }
        return result;
    }

    /** A container in a field is often filled at the first call, perhaps behind a flag. A captured one has no need to be. */
    private static boolean mayBeLoading(MethodInsnNode call, AbstractInsnNode at, String container) {
        boolean numeric = call.owner.matches(".*(Long|Integer|Adder)");
        return !numeric
                && !container.startsWith(CAPTURED)
                && (!usesResult(call, at) || call.name.equals("compareAndSet"));
    }

    private static boolean usesResult(MethodInsnNode call, AbstractInsnNode at) {
        String called = at instanceof InvokeDynamicInsnNode made ? ((Type) made.bsmArgs[0]).getDescriptor() : call.desc;
        return !called.endsWith(")V") && at.getNext().getOpcode() != Opcodes.POP;
    }

    /** A map is a cache if it gets only values of its own keys, only where it lacks them, and gives them back. */
    private Mark callMap(MethodInsnNode call, AbstractInsnNode at, String map, Mark last, Mark result) {
        String method = call.name;
        if (method.startsWith("get")) {
            places.markScratch(map + Places.KEYS);
        } else if (method.equals("remove")) {
            places.markScratch(map + Places.SIZE);
        } else if (Places.changes(method) || method.equals("computeIfAbsent")) {
            boolean onlyStores = method.endsWith("IfAbsent") || (method.equals("put") && !usesResult(call, at));
            boolean replaces = method.equals("put") && isUnconditional(at);
            if (!mayBeLoading(call, at, map)) {
                places.markCarrying(map + Places.KEYS);
                places.markCarrying(map + Places.SIZE);
            }
            if (replaces || last.isCount() || !(onlyStores || mayBeLoading(call, at, map))) {
                places.markCarrying(Places.contentOf(map));
            }
            if (onlyStores && replaces && !last.isCount()) {
                reset(Places.contentOf(map), at);
            }
        }
        boolean tellsOfKeys = method.matches("containsKey|putIfAbsent") && remembers(map + Places.KEYS, at);
        return result.countedIf(tellsOfKeys || (method.equals("size") && remembers(map + Places.SIZE, at)));
    }
}
