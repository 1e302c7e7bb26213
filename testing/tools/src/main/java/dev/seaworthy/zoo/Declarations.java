package dev.seaworthy.zoo;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;

/** The part of a source that the compiled form of other sources can depend on. */
final class Declarations {
    private Declarations() {}

    /** The text of the source without the bodies of its methods. */
    static String of(JavaCompiler compiler, JavaFileManager files, JavaFileObject source) throws IOException {
        JavacTask task =
                (JavacTask) compiler.getTask(null, files, problem -> {}, List.of("-proc:none"), null, List.of(source));
        CompilationUnitTree unit = task.parse().iterator().next();
        SourcePositions positions = Trees.instance(task).getSourcePositions();
        StringBuilder text = new StringBuilder(source.getCharContent(true));
        int length = text.length();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void nothing) {
                if (method.getBody() != null) {
                    int removed = length - text.length();
                    int start = (int) positions.getStartPosition(unit, method.getBody());
                    // A body with a syntax error may have no end.
                    int end = (int) Math.max(start, positions.getEndPosition(unit, method.getBody()));
                    text.delete(start - removed, end - removed);
                }
                return null;
            }
        }.scan(unit, null);
        return text.toString();
    }
}
