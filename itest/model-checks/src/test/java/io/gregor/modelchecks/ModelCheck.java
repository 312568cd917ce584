package io.gregor.modelchecks;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gregor.testing.Fake;
import java.lang.annotation.Annotation;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kotlin.jvm.functions.Function1;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResult;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.kotlinx.lincheck.util.ExceptionResult;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuarantee;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuarantee.GuaranteeBuilder;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jetbrains.lincheck.datastructures.verifier.Verifier;
import org.jetbrains.lincheck.jvm.agent.InstrumentationMode;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;

/**
 * Runs a race in many interleavings with Lincheck. Owned by the test thread.
 *
 * <p>A race is a public class that is created anew for each interleaving. Each {@code @Operation} is one thread, and the {@code @Validate} method checks the result. An exception fails the check, and so does a thread that waits for ever.
 *
 * <p>Races use JUnit's assertions, because Lincheck calls {@code equals} on those of AssertJ, which throws.
 *
 * <p>Methods are selected by two regular expressions: for the simple name of the class, and for the name of the method.
 */
public final class ModelCheck {
    private static final int DEPTH = Integer.getInteger("gregor.model.depth", 1);
    private static final int NEWEST_JAVA = 25;

    /** For one interleaving. Lincheck finds deadlocks without a clock, so this only ends a run that it has lost control of. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The classes that Lincheck may rewrite. Rewriting all that a race can reach costs more than the checks. */
    private static final Pattern REWRITTEN = Pattern.compile(
            "(io\\.gregor|java\\.lang|jdk\\.internal|java\\.util\\.concurrent\\.locks)\\..*|java\\..*\\.(ArrayDeque|CopyOnWriteArrayList)");

    private final ModelCheckingOptions options = new ModelCheckingOptions()
            .iterations(0)
            .verifier(NothingThrown.class)
            .invocationTimeout$lincheck(TIMEOUT.toMillis());

    public ModelCheck() {
        assumeTrue(Runtime.version().feature() <= NEWEST_JAVA, "Lincheck does not know this Java version");
        installAgent();
        atomic("ConcurrentLinkedQueue", ".*");
        ignore("\\w*(Logger|Assertions)", ".*");
        uninterrupted(
                "(ArrayDeque|CopyOnWriteArrayList|ThreadLocal\\w*|Thread|NonfairSync|ConditionObject|\\w*Node)", ".*");
    }

    /** No thread switch happens before or in these methods, or in what they call. They must neither block nor wake a thread. */
    public ModelCheck ignore(String classes, String methods) {
        return guarantee(classes, methods, GuaranteeBuilder::ignore);
    }

    /** Like {@link #ignore}, but a switch may happen before the call. */
    public ModelCheck atomic(String classes, String methods) {
        return guarantee(classes, methods, GuaranteeBuilder::treatAsAtomic);
    }

    /** These methods give way only where they block, and have no spurious wake-ups, which would hide a lost one. */
    public ModelCheck uninterrupted(String classes, String methods) {
        return guarantee(classes, methods, GuaranteeBuilder::mute$lincheck);
    }

    /** Lincheck overlooks a class whose objects are only created in ignored or atomic methods. */
    public ModelCheck include(Class<?> type) {
        LincheckInstrumentation.INSTANCE.ensureClassHierarchyIsTransformed(type);
        return this;
    }

    /** Tries up to this many interleavings, times {@code gregor.model.depth}. Those with few switches come first. */
    public void run(Class<?> race, int interleavings) {

        List<List<Actor>> threads = actors(race, Operation.class).map(List::of).toList();
        Actor validation = actors(race, Validate.class).findFirst().orElseThrow();
        options.addCustomScenario(new ExecutionScenario(List.of(), threads, List.of(), validation))
                .invocationsPerIteration(Math.multiplyExact(interleavings, DEPTH))
                .check(race);
    }

    private static Stream<Actor> actors(Class<?> race, Class<? extends Annotation> kind) {
        return Arrays.stream(race.getMethods())
                .filter(method -> method.isAnnotationPresent(kind))
                .sorted(Comparator.comparing(Method::getName))
                .map(method -> new Actor(method, List.of()));
    }

    private ModelCheck guarantee(
            String classes, String methods, Function<GuaranteeBuilder, ManagedStrategyGuarantee> kind) {
        options.addGuarantee(
                kind.apply(forClasses(matching(".*[.$](" + classes + ")")).methods(matching(methods))));
        return this;
    }

    /** Remembers its results, because Lincheck asks at every call. */
    private static Function1<String, Boolean> matching(String regex) {
        Map<String, Boolean> known = new HashMap<>();
        Function<String, Boolean> matches = Pattern.compile(regex).asMatchPredicate()::test;
        return name -> known.computeIfAbsent(name, matches);
    }

    /** Installs the agent for the life of the JVM. Lincheck itself would rewrite and restore the classes for each check. */
    private static void installAgent() {
        LincheckInstrumentation agent = LincheckInstrumentation.INSTANCE;
        if (agent.isInitialized()) {
            return;
        }
        Instrumentation jvm = ByteBuddyAgent.install();
        agent.attachJavaAgentStatically(Fake.of(Instrumentation.class, (proxy, method, arguments) -> {
            boolean isSpared = method.getName().equals("isModifiableClass")
                    && !REWRITTEN.matcher(((Class<?>) arguments[0]).getName()).matches();
            return isSpared ? false : method.invoke(jvm, arguments);
        }));
        agent.install(InstrumentationMode.MODEL_CHECKING);
    }

    /** Replaces the check for linearizability, to which an exception is a result like any other. Immutable. */
    public static final class NothingThrown implements Verifier {
        public NothingThrown(Class<?> race) {}

        @Override
        public boolean verifyResults(ExecutionScenario scenario, ExecutionResult results) {
            return results.getParallelResultsWithClock().stream()
                    .flatMap(List::stream)
                    .noneMatch(result -> result.getResult() instanceof ExceptionResult);
        }
    }
}
