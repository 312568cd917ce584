package io.gregor.contracts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelVariableResolver;
import io.gregor.contracts.format.Budget;
import io.gregor.contracts.format.Violation;
import io.gregor.contracts.format.Wanted;
import io.gregor.rules.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** An expression in CEL that must be true of each record. Immutable. */
final class Rule {
    static final String HEADERS = "headers";
    static final String PRINCIPAL = "principal";
    private static final Set<String> VARIABLES = Set.of(ContractKeys.KEY, ContractKeys.VALUE, HEADERS, PRINCIPAL);
    private static final int NODE_STEPS = 4;
    private static final Cel CEL = CelFactory.plannerCelBuilder()
            .setOptions(CelOptions.current()
                    .enableHeterogeneousNumericComparisons(true)
                    .maxExpressionCodePointSize(4_000)
                    .comprehensionMaxIterations(100_000)
                    .maxRegexProgramSize(1_000)
                    .build())
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addVar(ContractKeys.KEY, SimpleType.DYN)
            .addVar(ContractKeys.VALUE, SimpleType.DYN)
            .addVar(HEADERS, MapType.create(SimpleType.STRING, SimpleType.STRING))
            .addVar(PRINCIPAL, SimpleType.STRING)
            .setResultType(SimpleType.BOOL)
            .build();

    private final String text;
    private final CelRuntime.Program program;
    private final Map<String, Wanted> wanted = new HashMap<>();
    private final Set<String> fields = new TreeSet<>();
    private final int steps;

    /** Whether it has a loop or a search, whose time depends on the record. */
    private final boolean isMetered;

    /** Throws an IllegalArgumentException with the line, which is its number among the rules, and the column. */
    Rule(int line, String text) {
        this.text = text;
        List<CelNavigableExpr> nodes;
        try {
            CelAbstractSyntaxTree tree = CEL.compile(text).getAst();

            nodes = CelNavigableAst.fromAst(tree).getRoot().allNodes().toList();
            nodes.forEach(node -> checkPattern(node.expr()));
            // The checker takes value[0] in value[0] < 2 for an int, and a fraction would then fail.
            boolean hasIndex = nodes.stream().anyMatch(node -> isIndex(node.expr()));
            program = CEL.createProgram(hasIndex ? CEL.parse(text).getAst() : tree);
        } catch (CelValidationException wrong) {
            CelIssue issue = wrong.getErrors().get(0);
            throw new IllegalArgumentException(
                    "rule='" + text + "' line=" + line + " column="
                            + (issue.getSourceLocation().getColumn() + 1) + ": " + issue.getMessage(),
                    wrong);
        } catch (CelEvaluationException | RuntimeException wrong) {
            throw new IllegalArgumentException("rule='" + text + "' line=" + line + ": " + wrong.getMessage(), wrong);
        }
        steps = NODE_STEPS * nodes.size();
        isMetered = nodes.stream()
                .anyMatch(node -> node.getKind() == Kind.COMPREHENSION
                        || Set.of("matches", "contains")
                                .contains(node.expr().callOrDefault().function()));
        nodes.stream()
                .filter(node -> VARIABLES.contains(node.expr().identOrDefault().name()))
                .forEach(this::noteUse);
    }

    private static boolean isIndex(CelExpr node) {
        return node.callOrDefault().function().equals("_[_]");
    }

    private static void checkPattern(CelExpr node) {
        if (node.callOrDefault().function().equals("matches")) {
            CelExpr pattern = node.call().args().get(node.call().args().size() - 1);
            if (pattern.getKind() != Kind.CONSTANT) {
                throw new IllegalArgumentException("the pattern of matches must be a literal");
            }
            com.google.re2j.Pattern.compile(pattern.constant().stringValue());
        }
    }

    private void noteUse(CelNavigableExpr variable) {
        List<String> path = new ArrayList<>(List.of(variable.expr().ident().name()));
        for (CelNavigableExpr outer = variable.parent().orElse(null);
                outer != null && outer.getKind() == Kind.SELECT;
                outer = outer.parent().orElse(null)) {
            path.add(outer.expr().select().field());
        }
        fields.add(String.join(".", path));
        wanted.merge(path.get(0), path.size() == 1 ? Wanted.ALL : new Wanted(false, Set.of(path.get(1))), Wanted::and);
    }

    /** What it reads of a variable. */
    Wanted wants(String variable) {
        return wanted.getOrDefault(variable, Wanted.NOTHING);
    }

    /** Throws a {@link Violation} unless it is true. */
    void check(CelVariableResolver variables, Budget budget) {
        String failure;
        try {
            budget.spend(steps);
            Object verdict = isMetered
                    ? program.trace(variables, (node, result) -> budget.spend(cost(node, result)))
                    : program.eval(variables);
            if (verdict instanceof Boolean holds && holds) {
                return;
            }
            failure = "";
        } catch (CelEvaluationException undecided) {
            failure = " (" + Words.of(undecided.getErrorCode()) + ")";
        }
        budget.spend(0);
        throw new Violation(String.join(",", fields), text + failure);
    }

    /** Whatever is done with a value of the record may take as long as the value is large. */
    private static long cost(CelExpr node, Object result) {
        boolean isRead = node.getKind() == Kind.SELECT
                || isIndex(node)
                || (node.getKind() == Kind.IDENT && !node.ident().name().startsWith("@"));
        long size = result instanceof String string
                ? string.length()
                : result instanceof Collection<?> list ? list.size() : result instanceof Map<?, ?> map ? map.size() : 0;
        return NODE_STEPS + (isRead ? size : 0);
    }

    /** A value as CEL takes it. */
    static Object valueOf(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT -> {
                Map<String, Object> map = new HashMap<>();
                node.forEachEntry((name, value) -> map.put(name, valueOf(value)));
                yield map;
            }
            case ARRAY -> node.valueStream().map(Rule::valueOf).toList();
            case STRING -> node.textValue();
            case NUMBER ->
                node.isIntegralNumber() && node.canConvertToLong()
                        ? (Object) node.longValue()
                        : (Object) node.doubleValue();
            case BOOLEAN -> node.booleanValue();
            case BINARY -> CelByteString.of(((BinaryNode) node).binaryValue());
            default -> NullValue.NULL_VALUE;
        };
    }
}
