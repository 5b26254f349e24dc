package io.rondo.engine.planned.usage;

import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.planned.usage.code.CallGraph;
import io.rondo.engine.planned.usage.code.Members;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
    private final Set<Class<?>> initialised = new HashSet<>();

    private Callbacks(ReachableCode code, Products ofEarlierSteps) {
        this.code = code;
        this.effects = code.effects();
        this.ofEarlierSteps = ofEarlierSteps;
    }

    /** @param rows the types of all that the step reads, emits or looks up */
    static void follow(ReachableCode code, List<DataType> rows, Products ofEarlierSteps) {
        Callbacks callbacks = new Callbacks(code, ofEarlierSteps);
        rows.forEach(callbacks.inRows::add);
        for (int before = -1; before < code.size(); ) {
            before = code.size();
            callbacks.addAll();
            code.follow();
        }
        callbacks.doubtUnseenObjects();
    }

    private void addAll() {
        for (Class<?> type : code.usedClasses()) {
            if (initialised.add(type)) {
                addInitialiser(type);
            }
        }
        for (Field field : code.staticFields()) {
            inStaticFields.add(TypeParts.resolved(field.getGenericType(), Map.of()));
        }
        addAdmitted(ofEarlierSteps, inRows);
        addAdmitted(code.products(), inRows);
        addAdmitted(ofInitialisers, inStaticFields);
        inStaticFields.ofUser().forEach(code::addProduct);
        inRows.ofUser().forEach(code::addRow);
        code.addMethodsOfObject();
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
        initialiser.usedClasses().forEach(code::use);
        for (Field field : initialiser.effects().staticFieldsThatMayChange()) {
            if (field.getDeclaringClass() != type) {
                effects.shares("the static field " + Members.nameOf(field));
                effects.change();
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
}
