package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.planned.analysis.Effects.Effect;
import io.rondo.engine.planned.analysis.code.CallGraph;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.Members;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Gives {@link ReachableCode} the code that no instruction of a step names, but that others call for the step: {@code "at " +
 * visit} runs {@code toString}, a {@code HashSet} runs {@code equals}, a codec runs a constructor, and the first use of a class
 * runs its initialiser.
 *
 * <p>A step has objects from three sources. It makes some itself. Its rows have declared types, and an open part of such a type
 * may hold any of the {@link Products} of this step or of an earlier one. And static fields hold the products of initialisers.
 * Where an object may be of a class that was not seen, the step's effects are uncertain.
 */
final class Callbacks {
    private final ReachableCode code;
    private final Effects effects;
    private final Products ofEarlierSteps;
    private final Products ofInitialisers = new Products();
    private final TypeParts inRows = new TypeParts();
    private final TypeParts inStaticFields = new TypeParts();
    private final Set<Class<?>> rows = new HashSet<>();
    private final Set<Class<?>> initialised = new HashSet<>();

    private Callbacks(ReachableCode code, Products ofEarlierSteps) {
        this.code = code;
        this.effects = code.effects();
        this.ofEarlierSteps = ofEarlierSteps;
    }

    /** @param rows the types of all that the step reads, emits or looks up */
    static void follow(ReachableCode code, List<DataType> rows, Products ofEarlierSteps) {
        Callbacks callbacks = new Callbacks(code, ofEarlierSteps);
        code.attempt(() -> rows.forEach(callbacks.inRows::add));
        for (int before = -1; before < code.size(); ) {
            before = code.size();
            code.attempt(callbacks::addAll);
            code.attempt(code::follow);
        }
        callbacks.doubtUnseenObjects();
        code.attempt(callbacks::noteChangedStaticFields);
    }

    private void addAll() {
        for (Class<?> type : code.usedClasses()) {
            if (initialised.add(type) && isRead(type)) {
                addInitialiser(type);
            }
        }
        for (Field field : code.staticFields()) {
            if (effects.isCertain() || code.own().has(field.getType())) {
                addStaticField(field);
            }
        }
        addAdmitted(ofEarlierSteps, inRows);
        addAdmitted(code.products(), inRows);
        addAdmitted(ofInitialisers, inStaticFields);
        inStaticFields.ofUser().forEach(code::addProduct);
        inRows.ofUser().stream().filter(type -> isRead(type) && rows.add(type)).forEach(this::addRow);
        code.addMethodsOfObject();
    }

    private boolean isRead(Class<?> type) {
        return effects.isCertain() || code.own().has(type);
    }

    /**
     * An initialiser tells only which object a final field has. Any code, such as {@code define}, may have filled that object, or
     * assigned a field that is not final.
     */
    private void addStaticField(Field field) {
        DataType type = TypeParts.resolved(field.getGenericType(), Map.of());
        inStaticFields.add(type);
        TypeParts ofAnyCode = new TypeParts();
        if (Modifier.isFinal(field.getModifiers())) {
            ofAnyCode.addContents(type);
        } else {
            ofAnyCode.add(type);
        }
        if (ofAnyCode.hasOpenPart()) {
            effects.unseen("the static field " + Members.nameOf(field));
        }
    }

    /** Codecs, readers and writers take a row apart with its accessors, and build it again. */
    private void addRow(Class<?> type) {
        code.addProduct(type);
        code.use(type);
        if (type.isInterface() || Enum.class.isAssignableFrom(type)) {
            return;
        }
        CallGraph calls = code.calls();
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            code.add(calls.declared(type, "<init>", Type.getConstructorDescriptor(constructor)));
        }
        Set<String> accessors = calls.lineage(type)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .map(field -> field.getName().toLowerCase(Locale.ROOT))
                .flatMap(name -> Stream.of(name, "get" + name, "is" + name, "set" + name))
                .collect(Collectors.toSet());
        Stream.of(type.getMethods())
                .filter(method -> accessors.contains(method.getName().toLowerCase(Locale.ROOT)))
                .map(method -> calls.selected(type, method.getName(), Type.getMethodDescriptor(method)))
                .filter(accessor -> accessor != null && reachesOut(accessor))
                .forEach(code::add);
    }

    /** A plain setter changes only the row that is being built. */
    private static boolean reachesOut(Callee accessor) {
        return Stream.of(accessor.code().instructions.toArray())
                .mapToInt(AbstractInsnNode::getOpcode)
                .anyMatch(opcode -> opcode == Opcodes.GETSTATIC
                        || opcode == Opcodes.PUTSTATIC
                        || (opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKEDYNAMIC));
    }

    private void addAdmitted(Products products, TypeParts parts) {
        for (Class<?> type : List.copyOf(products.classes)) {
            if (parts.admits(type)) {
                parts.add(DataType.of(type));
            }
        }
        for (Products.Lambda lambda : List.copyOf(products.lambdas)) {
            if (parts.admits(lambda.type())) {
                code.addLambda(lambda);
            }
        }
    }

    /**
     * An initialiser runs once, and no other thread sees its class until it has ended. So it may set up its own class in any
     * way, but must leave the static fields of others alone.
     */
    private void addInitialiser(Class<?> type) {
        ReachableCode initialiser = code.ownCodeFrom(type, CallGraph.INITIALISER);
        ofInitialisers.addAll(initialiser.products());
        initialiser.usedClasses().stream().filter(code.own()::has).forEach(code::use);
        for (Field field : initialiser.staticChanges().seen().keySet()) {
            if (field.getDeclaringClass() != type) {
                effects.shares("the static field " + Members.nameOf(field));
                effects.add(Effect.CHANGE);
            }
        }
        if (type.isEnum()) { // whose constants come from values() and valueOf too
            inStaticFields.add(DataType.of(type));
        }
    }

    private void doubtUnseenObjects() {
        if (ofEarlierSteps.incomplete) {
            inRows.openToAnyCode()
                    .ifPresent(type -> effects.unseen("rows that may hold any subclass of " + type.getSimpleName()));
        }
        inStaticFields
                .openToAnyCode()
                .ifPresent(
                        type -> effects.unseen("a static field that may hold any subclass of " + type.getSimpleName()));
    }

    private void noteChangedStaticFields() {
        code.staticChanges().seen().forEach((field, change) -> {
            if (change == ValueChanges.Change.PLAIN || isChangedInSetup(field)) {
                effects.seenToChange(field);
            }
        });
    }

    /** Each thread makes an instance and sets it up, so even a thread-safe change would be made too often. */
    private boolean isChangedInSetup(Field field) {
        return effects.mappersAndReducers().stream()
                .flatMap(code.calls()::lineage)
                .flatMap(type -> Stream.of(code.ownCodeFrom(type, "setup"), code.ownCodeFrom(type, "<init>")))
                .anyMatch(setup -> setup.staticChanges().seen().containsKey(field));
    }
}
