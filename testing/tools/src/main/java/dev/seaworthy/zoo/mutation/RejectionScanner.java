package dev.seaworthy.zoo.mutation;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.util.regex.Pattern;

/**
 * Whether a branch rejects a request or names a cause for that, itself and not under a further condition. It goes by
 * the names that the server and the client use.
 */
final class RejectionScanner extends TreeScanner<Boolean, Void> {
    private static final Pattern METHOD = Pattern.compile("(.*\\.)?(reject|refus|fail$)\\w*");
    private static final Pattern OUTCOME =
            Pattern.compile(".*(Rejected|Refused|Failed|Denied|Unavailable|Compacted)(<>)?");
    private static final Pattern CAUSE =
            Pattern.compile("(Cause|(GroupReply\\.)?Failure|WatchReply\\.Reason)\\.([A-Z_]+|of)");

    private static final Pattern PASSED_CAUSE = Pattern.compile("cause|[\\w.(]+\\.cause\\(\\)\\)?");

    private RejectionScanner() {}

    /** @param branch may be null */
    static boolean rejects(Tree branch) {
        return branch != null && PASSED_CAUSE.matcher(branch.toString()).matches()
                || Boolean.TRUE.equals(new RejectionScanner().scan(branch, null));
    }

    @Override
    public Boolean visitMethodInvocation(MethodInvocationTree tree, Void nothing) {
        return reduce(
                METHOD.matcher(tree.getMethodSelect().toString()).matches(), super.visitMethodInvocation(tree, null));
    }

    @Override
    public Boolean visitNewClass(NewClassTree tree, Void nothing) {
        return OUTCOME.matcher(tree.getIdentifier().toString()).matches();
    }

    @Override
    public Boolean visitMemberSelect(MemberSelectTree tree, Void nothing) {
        return CAUSE.matcher(tree.toString()).matches();
    }

    @Override
    public Boolean visitBinary(BinaryTree tree, Void nothing) {
        return false;
    }

    @Override
    public Boolean visitIf(IfTree tree, Void nothing) {
        return false;
    }

    @Override
    public Boolean visitConditionalExpression(ConditionalExpressionTree tree, Void nothing) {
        return false;
    }

    @Override
    public Boolean visitLambdaExpression(LambdaExpressionTree tree, Void nothing) {
        return false;
    }

    @Override
    public Boolean reduce(Boolean one, Boolean other) {
        return Boolean.TRUE.equals(one) || Boolean.TRUE.equals(other);
    }
}
