package io.rondo.engine.recorded;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import io.rondo.base.integration.Integrations;
import io.rondo.engine.recorded.graph.Call;
import java.lang.StackWalker.StackFrame;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Finds the line of the program that is calling the API. */
final class CallSites {
    /** The classes that call the API on a program's behalf, as the JDK does in {@code inputs.stream().map(plan::read)}. */
    private static final Pattern NOT_PROGRAM = Pattern.compile(
            "(java|io\\.rondo\\.(api|base\\.(error|log)|engine|formats\\.table))\\..*|io\\.rondo\\.client\\.[^.]*");

    /** The other classes that may refuse what a program gives them. */
    private static final String REFUSING = "(jdk|io\\.rondo\\.(formats|plan|kryo|jdbc|iceberg|cli\\.copy))\\..*";

    private CallSites() {}

    /** The refusal with the line of its step. One that the program has made itself, or that is about its arguments, stays. */
    static IllegalPlan located(IllegalPlan refusal) {
        StackTraceElement[] frames = refusal.getStackTrace();
        String sentence = sentenceFor(refusal);
        if (sentence.isEmpty()
                || sentence.endsWith(" " + frames[0].getFileName() + ":" + frames[0].getLineNumber() + ".")
                || Arrays.stream(frames).anyMatch(frame -> frame.getClassName().equals(Args.class.getName()))) {
            return refusal;
        }
        IllegalPlan longer = new IllegalPlan(refusal.getMessage() + sentence, refusal.getCause());
        longer.setStackTrace(frames);
        return longer;
    }

    static Call of(String verb, String subject) {
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !frame.getClassName().equals(Plans.class.getName()))
                        .filter(frame -> isOfProgram(frame.getClassName()))
                        .findFirst())
                .map(frame -> new Call(verb, subject, file(frame), Math.max(0, frame.getLineNumber())))
                .orElseGet(() -> new Call(verb, subject, "", 0));
    }

    /** A sentence, after a space, on the line whose call has thrown this. Empty if there is no such line. */
    static String sentenceFor(Throwable refusal) {
        return Arrays.stream(refusal.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(Plans.class.getName()))
                .filter(frame -> isOfProgram(frame.getClassName())
                        && !frame.getClassName().matches(REFUSING)
                        && frame.getLineNumber() > 0)
                .findFirst()
                .map(frame -> " The step is at " + frame.getFileName() + ":" + frame.getLineNumber() + ".")
                .orElse("");
    }

    private static boolean isOfProgram(String className) {
        return !NOT_PROGRAM.matcher(className).matches()
                && !Integrations.installed().isCaller(className);
    }

    /** The name of a mapper's or reducer's class without its package and outer classes; empty if it has none. */
    static String nameOf(Class<?> type) {
        String name = type.getName();
        int start = Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1;
        while (start < name.length() && Character.isDigit(name.charAt(start))) { // as in a local class
            start++;
        }
        return type.isHidden() ? "" : name.substring(start);
    }

    /** A class that was compiled with {@code -g:none} has only its name. */
    private static String file(StackFrame frame) {
        String type = frame.getClassName();
        return frame.getFileName() == null ? type.substring(type.lastIndexOf('.') + 1) : frame.getFileName();
    }
}
