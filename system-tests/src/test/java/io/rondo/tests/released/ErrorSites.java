package io.rondo.tests.released;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.TreeScanner;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Finds the places at which sources name an error code: as the argument for a parameter {@code String code}, or as the
 * value of a variable of that name.
 */
final class ErrorSites {
    record Site(String code, ErrorKind kind) {}

    /** A method or constructor with a code. */
    private record Receiver(String name, int parameters, int codeAt, Tree body) {}

    private static final Pattern RELEVANT =
            Pattern.compile("RondoException|ErrorKind|ErrorCode|JobFailed|refuse|String code");
    private static final Pattern KIND =
            Pattern.compile("\\b(USER|RETRYABLE|RESOURCE|INTERNAL)\\b|\\b(user|retryable)\\(");
    private static final Pattern CONSTANT = Pattern.compile("(?:[a-z.]+\\.)?ErrorCode\\.([A-Z_]+)(\\.text\\(\\))?");

    private static List<Site> ofProduct;

    private final List<Receiver> receivers = new ArrayList<>();
    private final List<Site> sites = new ArrayList<>();

    private ErrorSites() {}

    static synchronized List<Site> ofProduct() {
        if (ofProduct == null) {
            ofProduct = Stream.concat(
                            in(MainSource.all()).stream(),
                            Stream.of(Finding.values()).map(finding -> new Site(finding.code(), ErrorKind.USER)))
                    .toList();
        }
        return ofProduct;
    }

    static List<Site> in(List<MainSource> sources) {
        ErrorSites found = new ErrorSites();
        List<CompilationUnitTree> files = parse(sources);
        files.forEach(file -> found.new Declarations().scan(file, null));
        files.forEach(file -> found.new Uses().scan(file, null));
        return List.copyOf(found.sites);
    }

    private static List<CompilationUnitTree> parse(List<MainSource> sources) {
        List<JavaFileObject> files = sources.stream()
                .filter(source -> RELEVANT.matcher(source.text()).find())
                .<JavaFileObject>map(source ->
                        new SimpleJavaFileObject(URI.create("source:/" + source.name()), JavaFileObject.Kind.SOURCE) {
                            @Override
                            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                                return source.text();
                            }
                        })
                .toList();
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, null, null, null, files);
        List<CompilationUnitTree> trees = new ArrayList<>();
        try {
            task.parse().forEach(trees::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return trees;
    }

    private static List<ErrorKind> kindsIn(Object code) {
        List<ErrorKind> kinds = KIND.matcher(String.valueOf(code))
                .results()
                .map(kind -> ErrorKind.valueOf(kind.group().replace("(", "").toUpperCase(Locale.ROOT)))
                .toList();
        return kinds.isEmpty() ? List.of(ErrorKind.USER) : kinds;
    }

    private final class Declarations extends TreeScanner<Void, String> {
        @Override
        public Void visitClass(ClassTree type, String outer) {
            String name = type.getSimpleName().toString();
            if (type.getKind() == Tree.Kind.RECORD) {
                note(
                        name,
                        type.getMembers().stream()
                                .filter(VariableTree.class::isInstance)
                                .map(VariableTree.class::cast)
                                .filter(field -> field.getInitializer() == null)
                                .toList(),
                        null);
            }
            return super.visitClass(type, name);
        }

        @Override
        public Void visitMethod(MethodTree method, String owner) {
            boolean constructor = method.getReturnType() == null;
            note(constructor ? owner : method.getName().toString(), method.getParameters(), method.getBody());
            return super.visitMethod(method, owner);
        }

        private void note(String name, List<? extends VariableTree> parameters, Tree body) {
            for (int i = 0; i < parameters.size(); i++) {
                if (parameters.get(i).getName().toString().matches("code|errorCode")
                        && parameters.get(i).getType().toString().equals("String")) {
                    receivers.add(new Receiver(name, parameters.size(), i, body));
                }
            }
        }
    }

    /** Scans one file. */
    private final class Uses extends TreePathScanner<Void, Void> {
        /** The latest value of each variable so far. */
        private final Map<String, ExpressionTree> values = new HashMap<>();

        @Override
        public Void visitMethod(MethodTree method, Void unused) {
            values.keySet().removeIf(name -> Character.isLowerCase(name.charAt(0)));
            return super.visitMethod(method, null);
        }

        @Override
        public Void visitVariable(VariableTree variable, Void unused) {
            if (variable.getInitializer() != null) {
                values.put(variable.getName().toString(), variable.getInitializer());
            }
            return super.visitVariable(variable, null);
        }

        /** The branches of a method may each assign a kind and a code. */
        @Override
        public Void visitAssignment(AssignmentTree assignment, Void unused) {
            if (assignment.getVariable().toString().equals("code")) {
                Tree block = getCurrentPath().getParentPath().getParentPath().getLeaf();
                add(assignment.getExpression(), assignedIn(block, "kind"));
            }
            return super.visitAssignment(assignment, null);
        }

        private ExpressionTree assignedIn(Tree block, String variable) {
            return new TreeScanner<ExpressionTree, Void>() {
                @Override
                public ExpressionTree visitAssignment(AssignmentTree assignment, Void unused) {
                    return assignment.getVariable().toString().equals(variable) ? assignment.getExpression() : null;
                }

                @Override
                public ExpressionTree reduce(ExpressionTree one, ExpressionTree other) {
                    return one == null ? other : one;
                }
            }.scan(block, null);
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
            call(call.getMethodSelect(), call.getArguments());
            return super.visitMethodInvocation(call, null);
        }

        @Override
        public Void visitNewClass(NewClassTree call, Void unused) {
            call(call.getIdentifier(), call.getArguments());
            return super.visitNewClass(call, null);
        }

        private void call(Tree callee, List<? extends ExpressionTree> arguments) {
            String name = callee instanceof MemberSelectTree member
                    ? member.getIdentifier().toString()
                    : callee.toString();
            for (Receiver receiver : receivers) {
                if (receiver.name().equals(name) && receiver.parameters() == arguments.size()) {
                    int at = receiver.codeAt();
                    List<? extends ExpressionTree> before = arguments.subList(0, at);
                    add(arguments.get(at), KIND.matcher(before.toString()).find() ? before : receiver.body());
                }
            }
        }

        /** @param kind code that names one kind, or several of which one is chosen */
        private void add(ExpressionTree code, Object kind) {
            if (code instanceof IdentifierTree variable && values.containsKey(variable.toString())) {
                add(values.get(variable.toString()), kind);
            } else if (code instanceof ConditionalExpressionTree choice) {
                add(choice.getTrueExpression(), branch(kind, choice, true));
                add(choice.getFalseExpression(), branch(kind, choice, false));
            } else if (code.getKind() != Tree.Kind.NULL_LITERAL) {
                Matcher constant = CONSTANT.matcher(code.toString());
                String name = constant.matches()
                        ? ErrorCode.valueOf(constant.group(1)).text()
                        : text(code);
                if (name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
                    kindsIn(kind).forEach(each -> sites.add(new Site(name, each)));
                }
            }
        }

        /** What an expression is on one side of a choice, if it depends on the same condition. */
        private Object branch(Object expression, ConditionalExpressionTree choice, boolean side) {
            if (expression instanceof ConditionalExpressionTree own
                    && own.getCondition()
                            .toString()
                            .equals(choice.getCondition().toString())) {
                return side ? own.getTrueExpression() : own.getFalseExpression();
            }
            return expression;
        }

        private String text(ExpressionTree code) {
            if (code instanceof LiteralTree literal) {
                return String.valueOf(literal.getValue());
            }
            if (code instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
                return text(sum.getLeftOperand()) + text(sum.getRightOperand());
            }
            if (code instanceof ConditionalExpressionTree choice) {
                return text(choice.getFalseExpression());
            }
            return "…";
        }
    }
}
