package io.gregor.schemas.condition;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.extensions.CelStringExtensions;
import dev.cel.parser.CelMacro;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.runtime.CelStandardFunctions;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.schemas.format.Emails;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** CEL with the variables of a record, the string functions and exact decimals. Immutable. */
final class Language {
    static final String TIMESTAMP = "timestamp";
    static final String NOW = "now";
    static final String PRINCIPAL = "principal";

    /** What {@code {user}} is replaced with. */
    static final String USER = "_user_";

    /** The standard {@code has} cannot tell an unset field from its default. */
    static final String HAS = "@has";

    /** Of the result of {@code replace} and {@code join}, which can be the product of their arguments' sizes. */
    private static final long MAX_CHARS = 4 << 20;

    private static final CelOptions OPTIONS = CelOptions.current()
            .enableHeterogeneousNumericComparisons(true)
            .maxExpressionCodePointSize(4_000)
            .comprehensionMaxIterations(100_000)
            .maxRegexProgramSize(1_000)
            .build();

    private static final Set<CelStringExtensions.Function> BOUNDED = EnumSet.complementOf(EnumSet.of(
            CelStringExtensions.Function.FORMAT,
            CelStringExtensions.Function.REPLACE,
            CelStringExtensions.Function.JOIN));

    static final CelCompiler COMPILER = CelCompilerFactory.standardCelCompilerBuilder()
            .setOptions(OPTIONS)
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS.stream()
                    .filter(macro -> macro != CelStandardMacro.HAS)
                    .toList())
            .addMacros(hasMacro())
            .addLibraries(CelExtensions.strings(BOUNDED))
            .addFunctionDeclarations(
                    CelFunctionDecl.newFunctionDeclaration(
                            HAS,
                            CelOverloadDecl.newGlobalOverload(HAS, SimpleType.BOOL, SimpleType.DYN, SimpleType.STRING)),
                    CelFunctionDecl.newFunctionDeclaration(
                            "decimal", CelOverloadDecl.newGlobalOverload("decimal", SimpleType.DYN, SimpleType.DYN)),
                    CelFunctionDecl.newFunctionDeclaration(
                            "isEmail",
                            CelOverloadDecl.newMemberOverload("isEmail", SimpleType.BOOL, SimpleType.STRING)),
                    CelFunctionDecl.newFunctionDeclaration(
                            "replace",
                            CelOverloadDecl.newMemberOverload(
                                    "replace",
                                    SimpleType.STRING,
                                    SimpleType.STRING,
                                    SimpleType.STRING,
                                    SimpleType.STRING)),
                    CelFunctionDecl.newFunctionDeclaration(
                            "join",
                            CelOverloadDecl.newMemberOverload(
                                    "join", SimpleType.STRING, SimpleType.DYN, SimpleType.STRING)))
            .addVar(Part.KEY.word(), SimpleType.DYN)
            .addVar(Part.VALUE.word(), SimpleType.DYN)
            .addVar(Part.HEADERS.word(), MapType.create(SimpleType.STRING, SimpleType.STRING))
            .addVar(TIMESTAMP, SimpleType.TIMESTAMP)
            .addVar(NOW, SimpleType.TIMESTAMP)
            .addVar(PRINCIPAL, SimpleType.STRING)
            .addVar(USER, SimpleType.STRING)
            .setResultType(SimpleType.BOOL)
            .build();

    static final CelRuntime RUNTIME = CelRuntimeFactory.plannerRuntimeBuilder()
            .setOptions(OPTIONS)
            .setStandardFunctions(CelStandardFunctions.newBuilder()
                    .excludeFunctions(Operators.REPLACED)
                    .build())
            .addLibraries(CelExtensions.strings(BOUNDED))
            .addFunctionBindings(Operators.bindings())
            .addFunctionBindings(
                    CelFunctionBinding.from(HAS, Map.class, String.class, CelValues::isSet),
                    CelFunctionBinding.from("isEmail", String.class, Emails::isOne),
                    CelFunctionBinding.from("join", List.class, String.class, Language::join),
                    CelFunctionBinding.from(
                            "replace",
                            List.<Class<?>>of(String.class, String.class, String.class),
                            all -> replace((String) all[0], (String) all[1], (String) all[2])))
            .build();

    private Language() {}

    private static CelMacro hasMacro() {
        return CelMacro.newGlobalMacro("has", 1, (nodes, target, arguments) -> {
            CelExpr field = arguments.get(0);
            return Optional.of(
                    field.getKind() == CelExpr.ExprKind.Kind.SELECT
                            ? nodes.newGlobalCall(
                                    HAS,
                                    field.select().operand(),
                                    nodes.newStringLiteral(field.select().field()))
                            : nodes.reportError(CelIssue.formatError(
                                    nodes.getSourceLocation(field), "has takes a field, as in has(value.note)")));
        });
    }

    private static String replace(String text, String target, String with) {
        requireBounded(
                (text.length() / Math.max(1, target.length()) + 1L) * Math.max(0, with.length() - target.length()));
        return text.replace(target, with);
    }

    private static String join(List<?> texts, String between) {
        requireBounded(texts.stream()
                .mapToLong(one -> ((String) one).length() + (long) between.length())
                .sum());
        return texts.stream().map(String.class::cast).collect(Collectors.joining(between));
    }

    private static void requireBounded(long chars) {
        if (chars > MAX_CHARS) {
            throw new IllegalArgumentException("a text may have " + MAX_CHARS + " characters");
        }
    }
}
