package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.stream.Stream;

/**
 * Decides which clients of Spring Cloud OpenFeign may get an interceptor. A bean of the application
 * applies to all, and one of a class that is not scanned only to those that list the class.
 */
record FeignConfigurations(Interceptor interceptor) {

  static boolean isClient(TypeSymbol type) {
    return type.declaration().annotation("FeignClient").isPresent();
  }

  boolean mayApplyTo(TypeSymbol client) {
    JavaProject project = client.project();
    return configurationsOf(client, "FeignClient", "configuration").anyMatch(this::provides)
        || project
            .typesMentioning("defaultConfiguration")
            .flatMap(type -> configurationsOf(type, "EnableFeignClients", "defaultConfiguration"))
            .anyMatch(this::provides)
        || Stream.concat(Stream.of(interceptor.type()), project.typesMentioning("Bean"))
            .filter(this::provides)
            .anyMatch(FeignConfigurations::mayBeInApplication)
        || isNamedInSettings(project);
  }

  private static Stream<TypeSymbol> configurationsOf(
      TypeSymbol type, String annotation, String member) {
    return type.declaration().annotation(annotation).stream()
        .flatMap(found -> classesIn(found, member, type))
        .flatMap(listed -> listed.lineage().stream());
  }

  private static Stream<TypeSymbol> classesIn(Annotation annotation, String member, TypeSymbol in) {
    return AnnotationMembers.elements(annotation, member)
        .filter(Expression.ClassLiteral.class::isInstance)
        .flatMap(
            literal -> in.resolve(((Expression.ClassLiteral) literal).type()).symbol().stream());
  }

  /** Returns whether a class may be the interceptor, import it or have a bean method for it. */
  private boolean provides(TypeSymbol configuration) {
    return declares(configuration)
        || configurationsOf(configuration, "Import", "value").anyMatch(this::declares);
  }

  private boolean declares(TypeSymbol configuration) {
    return (interceptor.function().isEmpty() && configuration.equals(interceptor.type()))
        || configuration
            .declaredMethods(method -> method.hasAnnotation("Bean"))
            .filter(bean -> isInterceptor(bean.returnType()))
            .anyMatch(bean -> new ClientWiring(interceptor).mayBeMadeBy(bean));
  }

  private static boolean isInterceptor(JavaType type) {
    return type.simpleName().equals("RequestInterceptor")
        || type.symbol()
            .filter(own -> own.superTypeNames().contains("feign.RequestInterceptor"))
            .isPresent();
  }

  /** Returns whether the application may scan or import a class, and so share its beans. */
  private static boolean mayBeInApplication(TypeSymbol type) {
    return type.declaration().annotations().stream()
            .map(Annotation::simpleName)
            .anyMatch(LibraryName.SCANNED_CLASS::matches)
        || type.project()
            .typesMentioning("Import")
            .flatMap(user -> configurationsOf(user, "Import", "value"))
            .anyMatch(type::equals);
  }

  private boolean isNamedInSettings(JavaProject project) {
    return Stream.of(FileKind.PROPERTIES, FileKind.YAML)
        .flatMap(kind -> project.sources().files(kind).stream())
        .anyMatch(file -> project.contentOf(file).contains(interceptor.type().qualifiedName()));
  }
}
