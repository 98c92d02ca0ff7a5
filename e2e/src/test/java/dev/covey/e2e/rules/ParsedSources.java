package dev.covey.e2e.rules;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The types, methods and strings of Java sources, as the compiler's own parser sees them. */
final class ParsedSources {
    /** The program without its tests, parsed once for all rules. */
    static final ParsedSources MAIN = new ParsedSources(RepositoryFiles.java("main"));

    /**
     * A method or constructor.
     *
     * @param owner the type that directly holds it
     * @param lines from its first line (annotations count) to its closing brace
     * @param comment its documentation, null without
     */
    record Method(
            Path file,
            Type owner,
            MethodTree tree,
            int lines,
            @Nullable String comment) {
        String subject() {
            return owner.name + "." + tree.getName();
        }
    }

    /**
     * A class, interface, record or enum with a name.
     *
     * @param name dotted, from its file's own type down
     * @param comment its documentation, null without
     */
    record Type(
            Path file,
            String name,
            ClassTree tree,
            @Nullable String comment) {}

    /** A string literal or concatenation, with {@code %s} for each part that is no literal. */
    record Text(Path file, String value) {}

    final List<Text> texts = new ArrayList<>();
    final List<Type> types = new ArrayList<>();
    final List<Method> methods = new ArrayList<>();

    private final DocTrees docs;

    /** @param files relative to the repository's root */
    ParsedSources(List<Path> files) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
            List<Path> absolute =
                    files.stream().map(RepositoryFiles.ROOT::resolve).toList();
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(absolute));
            docs = DocTrees.instance(task);
            for (CompilationUnitTree unit : task.parse()) {
                Path file = RepositoryFiles.ROOT.relativize(
                        Path.of(unit.getSourceFile().toUri()));
                new Scanner(file, unit).scan(unit, null);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Scanner extends TreePathScanner<@Nullable Void, @Nullable Type> {
        private final Path file;
        private final CompilationUnitTree unit;

        Scanner(Path file, CompilationUnitTree unit) {
            this.file = file;
            this.unit = unit;
        }

        @Override
        public @Nullable Void visitClass(ClassTree tree, @Nullable Type owner) {
            if (tree.getSimpleName().isEmpty()) {
                return super.visitClass(tree, owner);
            }
            String simple = tree.getSimpleName().toString();
            String name = owner == null ? simple : owner.name + "." + simple;
            Type type = new Type(file, name, tree, docs.getDocComment(path()));
            types.add(type);
            return super.visitClass(tree, type);
        }

        @Override
        public @Nullable Void visitMethod(MethodTree tree, @Nullable Type owner) {
            if (owner != null) {
                methods.add(new Method(file, owner, tree, lines(tree), docs.getDocComment(path())));
            }
            return super.visitMethod(tree, owner);
        }

        @Override
        public @Nullable Void visitLiteral(LiteralTree tree, @Nullable Type owner) {
            addText(tree);
            return null;
        }

        @Override
        public @Nullable Void visitBinary(BinaryTree tree, @Nullable Type owner) {
            addText(tree);
            return super.visitBinary(tree, owner);
        }

        private void addText(Tree tree) {
            if (path().getParentPath().getLeaf().getKind() != Tree.Kind.PLUS) {
                texts.add(new Text(file, text(tree)));
            }
        }

        private static String text(Tree tree) {
            return switch (tree) {
                case LiteralTree literal -> String.valueOf(literal.getValue());
                case BinaryTree sum
                when sum.getKind() == Tree.Kind.PLUS -> text(sum.getLeftOperand()) + text(sum.getRightOperand());
                case MethodInvocationTree call
                when call.getMethodSelect() instanceof MemberSelectTree method
                        && method.getIdentifier().contentEquals("formatted") -> text(method.getExpression());
                case ParenthesizedTree inner -> text(inner.getExpression());
                default -> "%s";
            };
        }

        private TreePath path() {
            return getCurrentPath();
        }

        private int lines(Tree tree) {
            LineMap map = unit.getLineMap();
            long start = docs.getSourcePositions().getStartPosition(unit, tree);
            long end = docs.getSourcePositions().getEndPosition(unit, tree);
            // What the compiler adds by itself, a default constructor say, has no place.
            return start < 0 || end < 0 ? 1 : (int) (map.getLineNumber(end) - map.getLineNumber(start) + 1);
        }
    }
}
