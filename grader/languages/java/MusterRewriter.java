import com.sun.source.tree.*;
import com.sun.source.util.*;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.*;

/**
 * Compiles a program again, with calls to Recorder around its statements. It runs none of the program's code.
 *
 * <p>The arguments are the folder of the compiled program, the folder for the new classes, Recorder's
 * source file, and the files to record. Text is only inserted, and never a newline, so line numbers stay.
 */
public class MusterRewriter {
    /** Each of these is an event that says where a function, a statement or a declaration is. Recorder prints them. */
    static final List<String> announcements = new ArrayList<>();

    /** These are the names of the fields that a class can inherit, and so use in a file that does not declare them. */
    static final Set<String> inheritable = new HashSet<>();

    public static void main(String[] args) throws Exception {
        String classes = args[0], output = args[1], recorder = args[2];
        List<String> names = List.of(args).subList(3, args.length);

        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var originals = new ArrayList<JavaFileObject>();
        for (String name : names) {
            originals.add(source(name, Files.readString(Path.of(name))));
        }

        var parser = (JavacTask) compiler.getTask(null, null, null, List.of("-proc:none"), null, originals);
        var rewritten = new ArrayList<>(List.of(source(recorder, Files.readString(Path.of(recorder)))));
        Iterable<? extends CompilationUnitTree> units = parser.parse();
        findInheritable(units);
        Iterator<String> next = names.iterator();
        for (CompilationUnitTree unit : units) {
            String name = next.next();
            rewritten.add(source(name, new Rewriter(name, unit, Trees.instance(parser).getSourcePositions()).rewrite()));
        }

        // The release is that of the first compilation; see javaRelease in package student.
        var options = List.of("--release", "25", "-proc:none", "-nowarn", "-cp", classes, "-d", output);
        if (!compiler.getTask(null, null, null, options, null, rewritten).call()) {
            System.exit(1);
        }
        Files.write(Path.of(output, "mustertrace", "announcements.txt"), announcements);
    }

    static void findInheritable(Iterable<? extends CompilationUnitTree> units) {
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitClass(ClassTree type, Void none) {
                for (Tree member : type.getMembers()) {
                    if (type.getKind() == Tree.Kind.CLASS && member instanceof VariableTree field
                            && Collections.disjoint(field.getModifiers().getFlags(), Set.of(Modifier.PRIVATE, Modifier.STATIC))) {
                        inheritable.add(field.getName().toString());
                    }
                }
                return super.visitClass(type, none);
            }
        }.scan(units, null);
    }

    static JavaFileObject source(String name, String text) throws Exception {
        return new SimpleJavaFileObject(new URI("string", null, "/" + name, null), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreErrors) {
                return text;
            }
        };
    }

    /** Inserts the calls into one file. It mentions only variables that the statement itself reads or sets. */
    static class Rewriter extends TreeScanner<Void, Void> {
        record Insertion(long at, String text) {}

        /**
         * No event can be put into a lambda such as "m -> m.id()" without knowing its type. So a method that
         * returns one of these types is announced as a declaration too, and is listed where it is mentioned.
         */
        static final String FUNCTION_TYPE = "[\\w.]*(Comparator|Function|Operator|Predicate|Supplier|Consumer)(<.*)?";

        final String file;
        final CompilationUnitTree unit;
        final SourcePositions positions;
        final String source;
        final Set<String> declared = new HashSet<>(Set.of("this"));
        final List<Insertion> insertions = new ArrayList<>();
        boolean inMethod;
        String returnType; // It is null in a lambda.

        /**
         * Before its call of super or this, a constructor may assign to fields but not read them. There, this
         * has the names of its parameters and local variables, which alone can be shown. Elsewhere it is null.
         */
        Set<String> prologueVariables;

        Rewriter(String file, CompilationUnitTree unit, SourcePositions positions) throws Exception {
            this.file = file;
            this.unit = unit;
            this.positions = positions;
            this.source = unit.getSourceFile().getCharContent(true).toString();
        }

        String rewrite() {
            declared.addAll(declaredIn(unit));
            scan(unit, null);
            insertions.sort(Comparator.comparingLong(Insertion::at));

            var text = new StringBuilder(source);
            for (int i = insertions.size() - 1; i >= 0; i--) {
                text.insert((int) insertions.get(i).at(), insertions.get(i).text());
            }
            return text.toString();
        }

        long start(Tree tree) { return positions.getStartPosition(unit, tree); }
        long end(Tree tree) { return positions.getEndPosition(unit, tree); }
        long line(long position) { return unit.getLineMap().getLineNumber(position); }
        void insert(long at, String text) { insertions.add(new Insertion(at, text)); }
        boolean isVariable(String name) { return declared.contains(name) || inheritable.contains(name); }
        String place(Tree tree) { return file + "\t" + line(start(tree)); }

        void announce(String kind, Tree first, Tree last) {
            announce(kind, first, List.of(String.valueOf(line(end(last) - 1))));
        }

        void announce(String kind, Tree at, List<String> values) {
            announcements.add(kind + "\t" + place(at) + "\t" + String.join("\t", values));
        }

        String event(String kind, Tree at, Collection<String> paths) {
            return "mustertrace.Recorder.event(\"" + kind + "\",\"" + place(at) + "\"" + arguments(paths) + ")";
        }

        String arguments(Collection<String> paths) {
            var text = new StringBuilder();
            for (String path : paths) {
                String variable = path.split("\\.")[0]; // It is empty for the unnamed variable _.
                if (!variable.isEmpty() && (prologueVariables == null || prologueVariables.contains(variable))) {
                    text.append(",\"" + (declared.contains(variable) ? "" : "super.") + path + "\"," + variable);
                }
            }
            return text.toString();
        }

        static List<String> declaredIn(Tree tree) {
            var names = new ArrayList<String>();
            new TreeScanner<Void, Void>() {
                @Override
                public Void visitVariable(VariableTree variable, Void none) {
                    names.add(variable.getName().toString());
                    return super.visitVariable(variable, none);
                }
            }.scan(tree, null);
            return names;
        }

        /** Returns the variables that some code reads, each with the fields and accessors that follow it. */
        Set<String> readBy(Tree... trees) {
            var paths = new LinkedHashSet<String>();
            var unset = new HashSet<String>();
            Arrays.stream(trees).forEach(tree -> unset.addAll(declaredIn(tree)));
            new TreeScanner<Void, Void>() {
                @Override
                public Void scan(Tree part, Void none) {
                    boolean hasOwnSteps = part instanceof LambdaExpressionTree lambda && lambda.getBody() instanceof BlockTree;
                    if (hasOwnSteps || part instanceof ClassTree || part instanceof CaseTree) {
                        return null;
                    }
                    if (part instanceof AssignmentTree a && a.getVariable() instanceof IdentifierTree name) {
                        scan(a.getExpression(), none);
                        if (paths.stream().noneMatch(path -> path.split("\\.")[0].equals(name.toString()))) {
                            unset.add(name.toString());
                        }
                        return null;
                    }
                    if (part instanceof MethodInvocationTree call && call.getMethodSelect() instanceof IdentifierTree) {
                        return scan(call.getArguments(), none);
                    }

                    String text = part instanceof ExpressionTree ? part.toString() : "";
                    if (text.matches("\\w+(\\.\\w+(\\(\\))?)*") && isVariable(text.split("\\.")[0])) {
                        paths.add(text);
                        return null;
                    }
                    return super.scan(part, none);
                }
            }.scan(Arrays.asList(trees), null);
            paths.removeIf(path -> unset.contains(path.split("\\.")[0]));
            return paths;
        }

        /** Returns what a statement assigns to, or else all that it reads, since a call may change that. */
        Collection<String> changedBy(Tree tree) {
            if (tree instanceof ExpressionStatementTree s) return changedBy(s.getExpression());
            if (tree instanceof AssignmentTree a) return changedBy(a.getVariable());
            if (tree instanceof CompoundAssignmentTree a) return changedBy(a.getVariable());
            if (tree instanceof ArrayAccessTree element) return changedBy(element.getExpression());
            return readBy(tree);
        }

        /** Announces the fields of a class, and its initializer blocks with the variables that they mention. */
        @Override
        public Void visitClass(ClassTree type, Void none) {
            for (Tree member : type.getMembers()) {
                if (!inMethod && member instanceof VariableTree field && end(field) > 0) {
                    announce("declaration", field, List.of("" + line(end(field) - 1), "" + field.getName()));
                } else if (!inMethod && member instanceof BlockTree block) {
                    var values = new ArrayList<>(List.of("" + line(end(block) - 1)));
                    new TreeScanner<Void, Void>() {
                        @Override
                        public Void visitIdentifier(IdentifierTree name, Void none) {
                            if (declared.contains("" + name)) values.add("" + name);
                            return null;
                        }
                    }.scan(block, null);
                    announce("declaration", block, values);
                }
            }
            return super.visitClass(type, none);
        }

        @Override
        public Void visitMethod(MethodTree method, Void none) {
            if (method.getBody() == null) {
                return null;
            }
            boolean wasInMethod = inMethod;
            String outerType = returnType;
            inMethod = true;
            returnType = String.valueOf(method.getReturnType());

            Tree header = method.getReturnType() == null ? method : method.getReturnType();
            var statements = new ArrayList<StatementTree>(method.getBody().getStatements());
            int call = indexOfConstructorCall(statements);
            long first = call == 0 ? end(statements.removeFirst()) : start(method.getBody()) + 1;

            announce("function", header, method);
            if (!wasInMethod && returnType.matches(FUNCTION_TYPE)) {
                announce("declaration", header, List.of("" + line(end(method) - 1), "" + method.getName()));
            }
            insert(first, event("entered", header, method.getParameters().stream().map(p -> "" + p.getName()).toList()) + ";");
            if (call > 0) {
                prologue(method, statements.subList(0, call + 1));
                statements.subList(0, call + 1).clear();
            }
            statements(statements);

            inMethod = wasInMethod;
            returnType = outerType;
            return null;
        }

        /** Returns the index of the statement that calls super or this, or -1. */
        static int indexOfConstructorCall(List<StatementTree> statements) {
            for (int i = 0; i < statements.size(); i++) {
                if (statements.get(i) instanceof ExpressionStatementTree statement
                        && statement.getExpression() instanceof MethodInvocationTree call
                        && call.getMethodSelect().toString().matches("(?s)this|(.*\\.)?super")) {
                    return i;
                }
            }
            return -1;
        }

        /** Rewrites the statements of a constructor up to its call of super or this. */
        void prologue(MethodTree constructor, List<StatementTree> statements) {
            Set<String> outer = prologueVariables;
            prologueVariables = new HashSet<>();
            constructor.getParameters().forEach(parameter -> prologueVariables.addAll(declaredIn(parameter)));
            statements.forEach(statement -> prologueVariables.addAll(declaredIn(statement)));
            statements(statements);
            prologueVariables = outer;
        }

        @Override
        public Void visitLambdaExpression(LambdaExpressionTree lambda, Void none) {
            String outerType = returnType;
            returnType = null;
            if (inMethod && lambda.getBody() instanceof BlockTree block) {
                announce("function", lambda, lambda);
                insert(start(block) + 1, event("entered", lambda, lambda.getParameters().stream().map(p -> "" + p.getName()).toList()) + ";");
            }
            scan(lambda.getBody(), none);
            returnType = outerType;
            return null;
        }

        @Override
        public Void visitBlock(BlockTree block, Void none) {
            if (inMethod) {
                statements(block.getStatements());
            }
            return null;
        }

        @Override
        public Void visitCase(CaseTree branch, Void none) {
            if (!inMethod) {
                return null;
            }
            var names = branch.getLabels().stream().flatMap(label -> boundBy(label).stream()).toList();
            String matched = names.isEmpty() ? "" : event("entered", branch, names);

            if (branch.getStatements() != null) {
                if (!names.isEmpty() && !branch.getStatements().isEmpty()) {
                    insert(start(branch.getStatements().getFirst()), matched + ";");
                }
                statements(branch.getStatements());
            } else if (branch.getBody() instanceof StatementTree statement) {
                body(statement, matched);
            } else if (!names.isEmpty()) { // The body is a value of a switch expression.
                insert(start(branch.getBody()), "{" + matched + ";yield ");
                insert(end(branch), "}");
            }
            return null;
        }

        @Override
        public Void visitIf(IfTree branch, Void none) {
            if (binds(branch.getCondition())) {
                insert(start(branch), event("began", branch, readBy(branch.getCondition())) + ";");
                String wasFalse = match(branch, branch.getCondition(), branch.getThenStatement());
                if (branch.getElseStatement() != null) {
                    body(branch.getElseStatement(), wasFalse);
                } else {
                    insert(end(branch), "else " + wasFalse + ";");
                }
                return null;
            }

            if (!condition(branch, branch.getCondition())) { // A statement on the same line may never run.
                insert(start(branch), event("reached", branch, List.of()) + ";");
            }
            body(branch.getThenStatement(), "");
            if (branch.getElseStatement() != null) {
                body(branch.getElseStatement(), "");
            }
            return null;
        }

        @Override
        public Void visitWhileLoop(WhileLoopTree loop, Void none) {
            ExpressionTree test = loop.getCondition();
            if (!boundWhen(true, test).isEmpty()) { // The loop becomes: while (true) { if (test) body else break; }
                insert(start(test), "(true){" + event("began", loop, readBy(test)) + ";if");
                String wasFalse = match(loop, test, loop.getStatement());
                insert(end(loop), "else{" + wasFalse + ";break;}}");
                return null;
            }

            body(loop.getStatement(), condition(loop, loop.getCondition()) ? "" : event("entered", loop, List.of()));
            return null;
        }

        @Override
        public Void visitForLoop(ForLoopTree loop, Void none) {
            ExpressionTree test = loop.getCondition();
            body(loop.getStatement(), condition(loop, test) ? "" : event("entered", loop, boundWhen(true, test)));
            return null;
        }

        @Override
        public Void visitDoWhileLoop(DoWhileLoopTree loop, Void none) {
            body(loop.getStatement(), "");
            condition(loop.getCondition(), loop.getCondition());
            return null;
        }

        @Override
        public Void visitEnhancedForLoop(EnhancedForLoopTree loop, Void none) {
            announce("statement", loop, loop.getExpression());
            body(loop.getStatement(), event("entered", loop, List.of(loop.getVariable().getName().toString())));
            return null;
        }

        /**
         * Records a condition. It returns false for one that has to stay as it is, since the compiler draws
         * conclusions from it.
         *
         * <p>A condition c becomes {@code (began || true) && ((c) && (wasTrue || true) || wasFalse && false)},
         * in which the three names stand for events. The constants preserve definite assignment (Java Language
         * Specification, 16.1): they show the compiler that the whole is true only if c is true, and false only
         * if c is false. So after {@code if (a || (n = read()) < 0) return;} it still knows that n has a value.
         */
        boolean condition(Tree statement, ExpressionTree test) {
            if (test instanceof ParenthesizedTree parentheses) {
                test = parentheses.getExpression();
            }
            if (test == null || test instanceof LiteralTree || binds(test)) {
                return false;
            }

            Set<String> read = readBy(test);
            String began = event("began", statement, read);
            String wasTrue = event("true", statement, read);
            String wasFalse = event("false", statement, read);

            announce("statement", statement, test);
            insert(start(test), "(" + began + " || true) && ((");
            scan(test, null);
            insert(end(test), ") && (" + wasTrue + " || true) || " + wasFalse + " && false)");
            return true;
        }

        /**
         * Records a condition that binds variables, such as {@code t instanceof Topic(String name, int n)}. The form
         * that the method condition gives it would end their scope, so its outcomes are recorded in the branches.
         * This rewrites the branch for true, and returns the event with which the one for false must begin.
         */
        String match(StatementTree statement, ExpressionTree test, StatementTree whenTrue) {
            announce("statement", statement, test);
            scan(test, null);
            body(whenTrue, outcome(true, statement, test));
            return outcome(false, statement, test);
        }

        String outcome(boolean value, StatementTree statement, ExpressionTree test) {
            Set<String> paths = readBy(test);
            paths.addAll(boundWhen(value, test));
            return event(String.valueOf(value), statement, paths);
        }

        /** Reports whether a condition, which may be null, binds variables for the code after it. */
        static boolean binds(ExpressionTree test) {
            return !boundWhen(true, test).isEmpty() || !boundWhen(false, test).isEmpty();
        }

        /** Returns the variables that a condition binds if it has a value (Java Language Specification, 6.3.1). */
        static List<String> boundWhen(boolean value, ExpressionTree test) {
            return switch (test) {
                case ParenthesizedTree inner -> boundWhen(value, inner.getExpression());
                case UnaryTree not when not.getKind() == Tree.Kind.LOGICAL_COMPLEMENT -> boundWhen(!value, not.getExpression());
                case BinaryTree both when both.getKind() == (value ? Tree.Kind.CONDITIONAL_AND : Tree.Kind.CONDITIONAL_OR) ->
                    Stream.of(both.getLeftOperand(), both.getRightOperand()).flatMap(side -> boundWhen(value, side).stream()).toList();
                case InstanceOfTree match when value -> boundBy(match.getPattern());
                case null, default -> List.of();
            };
        }

        /** Returns the variables of a pattern, which may be null, without the unnamed ones. */
        static List<String> boundBy(Tree pattern) {
            return declaredIn(pattern).stream().filter(name -> !name.isEmpty()).toList();
        }

        /** Rewrites the body of a branch or a loop, which need not have braces. */
        void body(StatementTree statement, String first) {
            insert(start(statement), "{" + first + ";");
            statements(List.of(statement));
            insert(end(statement), "}");
        }

        void statements(List<? extends StatementTree> statements) {
            var initialised = new ArrayList<String>(); // "int a = 1, b = 2;" is two trees, which begin at one place.
            Set<String> read = Set.of();
            long previous = -1;
            for (StatementTree statement : statements) {
                boolean isNew = start(statement) != previous;
                previous = start(statement);

                Tree unlabeled = statement instanceof LabeledStatementTree labeled ? labeled.getStatement() : statement;
                if (unlabeled instanceof EnhancedForLoopTree loop) {
                    insert(start(statement), event("reached", loop, readBy(loop.getExpression())) + ";");
                }
                // A condition that binds variables is not recorded, so nothing would show that the initializer has ended.
                if (unlabeled instanceof ForLoopTree loop && !loop.getInitializer().isEmpty() && !binds(loop.getCondition())) {
                    insert(start(statement), event("initializes", loop, readBy(loop.getInitializer().toArray(Tree[]::new))) + ";");
                }

                switch (statement.getKind()) {
                    case RETURN -> returnStatement((ReturnTree) statement);
                    case THROW -> begin("began", statement);
                    case BREAK, CONTINUE, YIELD -> begin("reached", statement);
                    case EXPRESSION_STATEMENT -> {
                        begin("began", statement);
                        finish(statement, changedBy(statement), readBy(statement));
                    }
                    case VARIABLE -> {
                        if (isNew) {
                            initialised.clear();
                            begin("began", statement);
                            read = readBy(statement);
                        }
                        if (((VariableTree) statement).getInitializer() != null) {
                            initialised.add(((VariableTree) statement).getName().toString());
                        }
                        if (source.charAt((int) end(statement) - 1) == ';') {
                            finish(statement, initialised, read);
                        }
                    }
                    default -> scan(statement, null);
                }
            }
        }

        void begin(String kind, StatementTree statement) {
            announce("statement", statement, statement);
            insert(start(statement), event(kind, statement, readBy(statement)) + ";");
            scan(statement, null);
        }

        /** Records what a statement has assigned to, and what it has read, since a call may change that. */
        void finish(StatementTree statement, Collection<String> assigned, Collection<String> read) {
            var paths = new LinkedHashSet<>(assigned);
            paths.addAll(read);
            insert(end(statement), event("ended", statement, paths) + ";");
        }

        void returnStatement(ReturnTree statement) {
            boolean hasResult = statement.getExpression() != null && returnType != null;
            begin(hasResult ? "began" : "reached", statement);
            if (hasResult) {
                // The comment takes the place of the word return.
                insert(start(statement), "{" + returnType + " muster$=/*");
                insert(start(statement) + "return".length(), "*/");
                insert(end(statement), "mustertrace.Recorder.event(\"returns\",\"" + place(statement) + "\",\"\",muster$);return muster$;}");
            }
        }
    }
}
