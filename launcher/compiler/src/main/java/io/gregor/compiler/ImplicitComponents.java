package io.gregor.compiler;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.tools.JavaFileObject;
import org.osgi.service.component.annotations.Component;

/**
 * Finds the classes that are components without saying so: those with an annotation of Gregor or of Declarative Services,
 * and the file's public class if it implements an interface of Gregor, Kafka or SASL. Immutable.
 */
record ImplicitComponents(Trees trees, Elements elements, CompilationUnitTree unit, SourceText source) {
    private static final String API = "io.gregor.api.";
    private static final List<String> ANNOTATIONS = List.of(API, Component.class.getPackageName() + ".");
    private static final List<String> SERVICES = List.of(API, "org.apache.kafka.", "javax.security.sasl.");

    /** The node never calls a class that has only one of a pair. */
    private static final Map<String, String> INTERFACE_BY_ANNOTATION = Map.of(
            API + "ServesApi", API + "RequestHandler",
            API + "FiltersApis", API + "RequestFilter",
            API + "records.FiltersRecords", API + "records.RecordFilter");

    /** Returns the {@code @Component} annotations to insert, by their position in the text. */
    static Map<Integer, String> find(JavacTask task, CompilationUnitTree unit, SourceText source)
            throws SourceException {
        return new ImplicitComponents(Trees.instance(task), task.getElements(), unit, source).find();
    }

    private Map<Integer, String> find() throws SourceException {
        List<TypeElement> classes = unit.getTypeDecls().stream()
                .flatMap(tree -> Stream.ofNullable(trees.getElement(TreePath.getPath(unit, tree))))
                .flatMap(ImplicitComponents::withNested)
                .toList();
        if (classes.isEmpty()) {
            throw new SourceException(source.at(0) + "the file has no class", "write the plugin's class into it");
        }
        Map<Integer, String> insertions = new HashMap<>();
        for (TypeElement type : classes) {
            if (type.getAnnotation(Component.class) != null) {
                requireCreatable(type);
                requireOverrides(type);
            } else if (isComponent(type)) {
                requireCreatable(type);
                requirePairs(type);
                requireOverrides(type);
                insertions.put(
                        position(type),
                        services(type)
                                .map(service -> service + ".class")
                                .collect(Collectors.joining(
                                        ", ", " @" + Component.class.getName() + "(service = {", "}) ")));
            }
        }
        return insertions;
    }

    private static Stream<TypeElement> withNested(Element element) {
        return element instanceof TypeElement type
                ? Stream.concat(
                        Stream.of(type), type.getEnclosedElements().stream().flatMap(ImplicitComponents::withNested))
                : Stream.empty();
    }

    private boolean isComponent(TypeElement type) {
        Stream<Element> parts = Stream.concat(
                Stream.of(type),
                type.getEnclosedElements().stream().filter(member -> !(member instanceof TypeElement)));
        boolean isMain = type.getNestingKind() == NestingKind.TOP_LEVEL
                && source.isNameCompatible(type.getSimpleName().toString(), JavaFileObject.Kind.SOURCE);
        return !type.getModifiers().contains(Modifier.ABSTRACT)
                && (parts.flatMap(ImplicitComponents::annotations).anyMatch(name -> startsWithAny(name, ANNOTATIONS))
                        || (isMain && services(type).findAny().isPresent()));
    }

    /** The nearest interfaces that the node may use, also those that it inherits. */
    private static Stream<String> services(TypeElement type) {
        return Stream.concat(type.getInterfaces().stream(), Stream.of(type.getSuperclass()))
                .filter(DeclaredType.class::isInstance)
                .map(above -> (TypeElement) ((DeclaredType) above).asElement())
                .flatMap(above -> above.getKind().isInterface() && startsWithAny(name(above), SERVICES)
                        ? Stream.of(name(above))
                        : services(above))
                .distinct();
    }

    private void requireCreatable(TypeElement type) throws SourceException {
        if (type.getNestingKind() == NestingKind.MEMBER && !type.getModifiers().contains(Modifier.STATIC)) {
            throw fault(type, "is not static", "declare it as a public static class");
        }
        if (!type.getModifiers().contains(Modifier.PUBLIC)) {
            throw fault(type, "is not public", "make it the file's public class, or a public static class within that");
        }
        if (ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                .filter(one -> one.getModifiers().contains(Modifier.PUBLIC))
                .noneMatch(one -> one.getParameters().isEmpty()
                        || annotations(one).anyMatch(name -> name.endsWith(".Activate")))) {
            throw fault(
                    type,
                    "has no constructor that the node can call",
                    "give it a public one without parameters, or one with @Activate");
        }
    }

    private void requirePairs(TypeElement type) throws SourceException {
        for (Map.Entry<String, String> pair : new TreeMap<>(INTERFACE_BY_ANNOTATION).entrySet()) {
            String annotation = "@" + simple(pair.getKey());
            String service = simple(pair.getValue());
            boolean isAnnotated = annotations(type).anyMatch(pair.getKey()::equals);
            boolean isImplemented = services(type).anyMatch(pair.getValue()::equals);
            if (isAnnotated && !isImplemented) {
                throw fault(type, "has " + annotation + ", but is no " + service, "let it implement " + service);
            }
            if (isImplemented && !isAnnotated) {
                throw fault(type, "is a " + service + ", but lacks " + annotation, "add that annotation");
            }
        }
    }

    /** All methods of a filter have a default, so a misspelled one compiles, and filters nothing. */
    private void requireOverrides(TypeElement type) throws SourceException {
        for (String filter :
                services(type).filter(name -> name.matches(API + ".*Filter")).toList()) {
            var methods =
                    ElementFilter.methodsIn(elements.getTypeElement(filter).getEnclosedElements());
            if (ElementFilter.methodsIn(elements.getAllMembers(type)).stream()
                    .noneMatch(own -> methods.stream().anyMatch(method -> elements.overrides(own, method, type)))) {
                throw fault(
                        type,
                        "overrides no method of " + simple(filter),
                        "check the name and the parameter of " + methods.get(0).getSimpleName() + " or the like");
            }
        }
    }

    private SourceException fault(TypeElement type, String what, String advice) {
        long line = unit.getLineMap().getLineNumber(position(type));
        return new SourceException(source.at(line) + "class " + type.getSimpleName() + " " + what, advice);
    }

    /** Where the first modifier or annotation of the class begins. */
    private int position(TypeElement type) {
        return (int) trees.getSourcePositions().getStartPosition(unit, trees.getTree(type));
    }

    private static Stream<String> annotations(Element element) {
        return element.getAnnotationMirrors().stream()
                .map(one -> name((TypeElement) one.getAnnotationType().asElement()));
    }

    private static String name(TypeElement type) {
        return type.getQualifiedName().toString();
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static boolean startsWithAny(String name, List<String> prefixes) {
        return prefixes.stream().anyMatch(name::startsWith);
    }
}
