package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the endpoint or job that calls a service method. The interpreter starts at the service,
 * since such a caller adds nothing to a run, but only the caller shows that no transaction is open.
 */
record OuterEntryPoints(SpringBeans beans) {
  /** The packages whose annotations neither begin a transaction nor switch a bean off. */
  private static final List<String> NEUTRAL =
      List.of(
          "org.springframework.web.",
          "org.springframework.stereotype.",
          "org.springframework.scheduling.",
          "org.springframework.security.",
          "org.springframework.validation.",
          "io.swagger.",
          "lombok.",
          "java.lang.");

  /** Returns the annotations that make Spring call {@code method}. */
  static Stream<Site> annotationsOn(MethodSymbol method) {
    return method.declaration().annotations().stream()
        .filter(annotation -> LibraryName.ENTRY_POINT_ANNOTATION.matches(annotation.simpleName()))
        .map(Annotation::site);
  }

  /**
   * Returns those of the entry points that call {@code service} directly, and with nothing around
   * the call.
   */
  Stream<Site> calling(MethodSymbol service) {
    if (beans.typesMentioning("@Aspect").stream()
        .anyMatch(OuterEntryPoints::mentionsTransactions)) {
      return Stream.empty();
    }
    return beans.typesMentioning(service.declaration().name()).stream()
        .filter(type ->
            type.isConcreteClass()
                && type.superClass().isEmpty()
                && type.lineage().stream().noneMatch(OuterEntryPoints::mentionsTransactions))
        .flatMap(TypeSymbol::declaredMethods)
        .filter(caller ->
            annotationsOn(caller).findAny().isPresent()
                && isPlain(caller)
                && calls(caller, service))
        .flatMap(OuterEntryPoints::annotationsOn);
  }

  private static boolean mentionsTransactions(TypeSymbol type) {
    return Stream.of(".transaction.", "InTransaction", "TransactionActive")
        .anyMatch(type.fileText()::contains);
  }

  private static boolean isPlain(MethodSymbol caller) {
    return caller
        .annotationsWithOwner()
        .allMatch(each ->
            LibraryName.ENTRY_POINT_ANNOTATION.matches(each.simpleName())
                || each.simpleName().endsWith("Controller")
                || caller
                    .owner()
                    .annotationTypes(List.of(each))
                    .anyMatch(name -> NEUTRAL.stream().anyMatch(name::startsWith)));
  }

  /**
   * Returns whether it calls the service on a field. A constant argument might turn the send off.
   */
  private static boolean calls(MethodSymbol caller, MethodSymbol service) {
    return caller
        .find(Expression.Call.class)
        .filter(call ->
            caller.part(call).mayCall(service) && caller.part(call).callees().only().isPresent())
        .filter(call -> call.arguments().stream().noneMatch(Expression.Literal.class::isInstance))
        .filter(call ->
            Stream.<Expression>concat(
                    caller.find(Expression.Lambda.class),
                    caller.find(Expression.Creation.class).filter(made -> made.body().isPresent()))
                .noneMatch(code -> code.site().contains(call.site())))
        .flatMap(call ->
            caller
                .part(call)
                .receiver()
                .flatMap(TypedExpression::ownField)
                .flatMap(field -> field.type().symbol())
                .stream())
        .anyMatch(type ->
            type.equals(service.owner())
                || type.project().subtypesOf(type).toList().equals(List.of(service.owner())));
  }
}
