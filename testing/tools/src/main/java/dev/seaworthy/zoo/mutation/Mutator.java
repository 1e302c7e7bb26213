package dev.seaworthy.zoo.mutation;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BindingPatternTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds the mutants of sources: every comparison off by one or reversed, {@code &&} for {@code ||}, {@code min} for
 * {@code max} and the other way round, {@code +} for {@code -}, conditions negated, constants left out of sums,
 * {@code true} returned for {@code false}, and statements dropped. Assertions, the texts of exceptions, logging and
 * {@code toString} are left alone, and so is whatever would not compile.
 */
public final class Mutator extends TreePathScanner<Void, Void> {
    private static final Pattern PROBE = Pattern.compile("[\\w.()]+\\.(hit|onProbe)\\(");

    private final String path;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<Mutant> mutants = new ArrayList<>();
    private final List<Mutant> guards = new ArrayList<>();
    private final Map<String, Integer> occurrences = new HashMap<>();

    /** The local variables that are declared without a value, and so cannot do without their assignments. */
    private final Set<String> blanks = new HashSet<>();

    /** The method that is being scanned; null outside of methods. */
    private MethodTree method;

    private Mutator(String path, CompilationUnitTree unit, SourcePositions positions) {
        this.path = path;
        this.unit = unit;
        this.positions = positions;
    }

    /** All mutants of the sources in and below a folder, which is given from {@code home}. */
    public static List<Mutant> mutantsOf(Path home, String folder) throws IOException {
        return find(home, folder, mutator -> mutator.mutants);
    }

    /**
     * Likewise, those that make a guard always or never reject. A guard is a condition with one branch that rejects.
     */
    public static List<Mutant> guardMutantsOf(Path home, String folder) throws IOException {
        return find(home, folder, mutator -> mutator.guards);
    }

    private static List<Mutant> find(Path home, String folder, Function<Mutator, List<Mutant>> kind)
            throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("a JDK is needed to make mutants; this JVM has no compiler");
        }
        List<Mutant> all = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(home.resolve(folder));
                StandardJavaFileManager files =
                        compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
            List<Path> sources = tree.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                String path = home.relativize(files.asPath(unit.getSourceFile()))
                        .toString()
                        .replace('\\', '/');
                Mutator mutator = new Mutator(path, unit, Trees.instance(task).getSourcePositions());
                mutator.scan(unit, null);
                all.addAll(kind.apply(mutator));
            }
        }
        return all;
    }

    @Override
    public Void visitMethod(MethodTree tree, Void nothing) {
        if (!tree.getName().contentEquals("toString")) {
            MethodTree outer = method;
            method = tree;
            scan(tree.getBody(), null);
            method = outer;
        }
        return null;
    }

    @Override
    public Void visitAssert(AssertTree tree, Void nothing) {
        return null;
    }

    @Override
    public Void visitThrow(ThrowTree tree, Void nothing) {
        return null;
    }

    @Override
    public Void visitVariable(VariableTree tree, Void nothing) {
        if (method != null && tree.getInitializer() == null) {
            blanks.add(tree.getName().toString());
        }
        return super.visitVariable(tree, null);
    }

    @Override
    public Void visitBinary(BinaryTree tree, Void nothing) {
        String operator = switch (tree.getKind()) {
            case LESS_THAN -> "<=";
            case LESS_THAN_EQUAL -> "<";
            case GREATER_THAN -> ">=";
            case GREATER_THAN_EQUAL -> ">";
            case EQUAL_TO -> "!=";
            case NOT_EQUAL_TO -> "==";
            case CONDITIONAL_AND -> "||";
            case CONDITIONAL_OR -> "&&";
            case MINUS -> "+";
            default -> null;
        };
        boolean sum = tree.getKind() == Tree.Kind.PLUS || tree.getKind() == Tree.Kind.MINUS;
        if (sum && tree.getRightOperand() instanceof LiteralTree constant && constant.getValue() instanceof Number) {
            replace(tree, text(tree.getLeftOperand()));
        } else if (operator != null) {
            replace(tree, text(tree.getLeftOperand()) + " " + operator + " " + text(tree.getRightOperand()));
        }
        return super.visitBinary(tree, null);
    }

    @Override
    public Void visitIf(IfTree tree, Void nothing) {
        Tree condition = ((ParenthesizedTree) tree.getCondition()).getExpression();
        if (condition.getKind() != Tree.Kind.EQUAL_TO && condition.getKind() != Tree.Kind.NOT_EQUAL_TO) {
            replace(condition, "!(" + text(condition) + ")");
        }
        forceGuard(condition, tree.getThenStatement(), tree.getElseStatement());
        return super.visitIf(tree, null);
    }

    @Override
    public Void visitConditionalExpression(ConditionalExpressionTree tree, Void nothing) {
        forceGuard(tree.getCondition(), tree.getTrueExpression(), tree.getFalseExpression());
        return super.visitConditionalExpression(tree, null);
    }

    private void forceGuard(Tree condition, Tree then, Tree otherwise) {
        boolean thenRejects =
                RejectionScanner.rejects(then) || text(condition).equals(text(then) + " instanceof Outcome.Rejected");
        if (thenRejects != RejectionScanner.rejects(otherwise) && isReplaceable(condition)) {
            guards.add(mutant(condition, "true"));
            guards.add(mutant(condition, "false"));
        }
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree tree, Void nothing) {
        String called = text(tree.getMethodSelect());
        if (called.equals("Math.min") || called.equals("Math.max")) {
            replace(
                    tree,
                    (called.equals("Math.min") ? "Math.max" : "Math.min")
                            + text(tree).substring(called.length()));
        }
        return super.visitMethodInvocation(tree, null);
    }

    @Override
    public Void visitReturn(ReturnTree tree, Void nothing) {
        if (tree.getExpression() instanceof LiteralTree literal && literal.getValue() instanceof Boolean value) {
            replace(literal, String.valueOf(!value));
        }
        return super.visitReturn(tree, null);
    }

    @Override
    public Void visitExpressionStatement(ExpressionStatementTree tree, Void nothing) {
        String text = text(tree);
        if (method == null || text.startsWith("LOG.") || PROBE.matcher(text).lookingAt()) {
            return null;
        }
        boolean initializes = text.startsWith("this(")
                || text.startsWith("super(")
                || tree.getExpression() instanceof AssignmentTree assignment
                        && (method.getReturnType() == null || blanks.contains(text(assignment.getVariable())));
        if (!initializes && getCurrentPath().getParentPath().getLeaf() instanceof BlockTree) {
            mutants.add(mutant(tree, ""));
        }
        return super.visitExpressionStatement(tree, null);
    }

    private void replace(Tree expression, String replacement) {
        if (isReplaceable(expression)) {
            mutants.add(mutant(expression, replacement));
        }
    }

    private boolean isReplaceable(Tree expression) {
        return method != null && !Boolean.TRUE.equals(new AssignmentScanner().scan(expression, null));
    }

    private Mutant mutant(Tree tree, String replacement) {
        String type = path.substring(path.lastIndexOf('/') + 1, path.length() - ".java".length());
        String name = type + "." + method.getName() + ": "
                + (replacement.isEmpty() ? "without " + text(tree) : text(tree) + " => " + replacement);
        int occurrence = occurrences.merge(name, 1, Integer::sum);
        int start = (int) positions.getStartPosition(unit, tree);
        int end = (int) positions.getEndPosition(unit, tree);
        return new Mutant(
                path,
                unit.getLineMap().getLineNumber(start),
                start,
                end,
                replacement,
                occurrence == 1 ? name : name + " #" + occurrence);
    }

    private static String text(Tree tree) {
        return tree.toString().replaceAll("\\s*\\R\\s*", " ");
    }

    /** Whether an expression gives a variable its value, which the code after it may depend on to compile. */
    private static final class AssignmentScanner extends TreeScanner<Boolean, Void> {
        @Override
        public Boolean visitBindingPattern(BindingPatternTree tree, Void nothing) {
            return true;
        }

        @Override
        public Boolean visitAssignment(AssignmentTree tree, Void nothing) {
            return true;
        }

        @Override
        public Boolean reduce(Boolean one, Boolean other) {
            return Boolean.TRUE.equals(one) || Boolean.TRUE.equals(other);
        }
    }
}
