package io.gregor.schemas.condition;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.schemas.search.SoughtText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Finds a comparison such as {@code value.customer == "c-17"} without which an expression cannot be true. Immutable. */
final class Equalities {
    private Equalities() {}

    static Optional<SoughtText> soughtText(CelExpr expression) {
        List<CelExpr> sides = expression.callOrDefault().args();
        return switch (expression.callOrDefault().function()) {
            case "_&&_" -> soughtText(sides.get(0)).or(() -> soughtText(sides.get(1)));
            case "_==_" -> compared(sides.get(0), sides.get(1)).or(() -> compared(sides.get(1), sides.get(0)));
            default -> Optional.empty();
        };
    }

    private static Optional<SoughtText> compared(CelExpr field, CelExpr literal) {
        Deque<String> path = new ArrayDeque<>();
        CelExpr owner = field;
        for (; owner.getKind() == Kind.SELECT; owner = owner.select().operand()) {
            path.addFirst(owner.select().field());
        }
        return !path.isEmpty()
                        && owner.identOrDefault().name().equals(Part.VALUE.word())
                        && literal.constantOrDefault().getKind() == CelConstant.Kind.STRING_VALUE
                ? SoughtText.of(List.copyOf(path), literal.constant().stringValue())
                : Optional.empty();
    }
}
