package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the aspects, interceptors and advisors in the sources that do more than observe. */
public record Aspects(JavaProject project, IdleCode idleCode, Catalogue catalogue) {
  static final Set<String> ADVICE =
      Set.of("Around", "Before", "After", "AfterReturning", "AfterThrowing");

  /**
   * Code that runs around the methods that it may apply to.
   *
   * @param works whether it may have an effect of its own
   * @param around gives its {@code @Around} advice for a method that it certainly applies to
   */
  public record Aspect(
      Site site,
      String name,
      boolean works,
      Predicate<Callee> mayApply,
      Function<Callee, Optional<MethodSymbol>> around) {
    Aspect(Site site, String name, boolean works, Predicate<Callee> mayApply) {
      this(site, name, works, mayApply, callee -> Optional.empty());
    }
  }

  public List<Aspect> find() {
    List<Aspect> found = new ArrayList<>();
    project.ownTypesMentioning("org.aspectj.lang").forEach(type -> addAdvice(type, found));
    project.ownTypesMentioning("AroundInvoke").forEach(type -> addInterceptors(type, found));
    project.ownTypesMentioning("org.springframework.aop").forEach(type -> addAdvisor(type, found));
    return found;
  }

  private void addAdvice(TypeSymbol type, List<Aspect> found) {
    for (Method declared : type.declaration().methods()) {
      MethodSymbol method = new MethodSymbol(type, declared);
      for (Annotation annotation : declared.annotations()) {
        if (ADVICE.contains(annotation.simpleName())
            && !onlyObserves(method, annotation.simpleName().equals("Around"), idleCode)) {
          found.add(
              new Aspect(
                  declared.nameSite(),
                  method.displayName(),
                  works(method),
                  callee -> new Pointcut(method, callee, 0).of(annotation) != Pointcut.Match.NO,
                  callee ->
                      Optional.of(method)
                          .filter(any ->
                              annotation.simpleName().equals("Around")
                                  && new Pointcut(method, callee, 0).of(annotation)
                                      == Pointcut.Match.YES)));
        }
      }
    }
  }

  private boolean works(MethodSymbol advice) {
    return !idleCode.allowingReads(catalogue).isIdle(advice);
  }

  /** Returns whether {@code advice} does no work and, if it is around a call, makes it once. */
  static boolean onlyObserves(MethodSymbol advice, boolean around, IdleCode idleCode) {
    return (!around || ProceedingAdvice.proceedsOnce(advice)) && idleCode.isIdle(advice);
  }

  /** A CDI interceptor applies where one of its own annotations, the binding, stands. */
  private void addInterceptors(TypeSymbol type, List<Aspect> found) {
    List<String> bindings =
        type.declaration().annotations().stream()
            .map(Annotation::simpleName)
            .filter(name -> !LibraryName.NON_BINDING_ANNOTATION.matches(name))
            .toList();
    type.declaredMethods(method -> method.hasAnnotation("AroundInvoke"))
        .filter(method -> !onlyObserves(method, /* around= */ true, idleCode))
        .forEach(method ->
            found.add(
                new Aspect(
                    method.declaration().nameSite(),
                    method.displayName(),
                    works(method),
                    callee -> hasAny(callee, bindings))));
  }

  /** An advisor is taken to apply to the annotations and types that its class names, or to all. */
  private static void addAdvisor(TypeSymbol type, List<Aspect> found) {
    List<String> named =
        type.find(Expression.ClassLiteral.class)
            .map(literal -> literal.type().simpleName())
            .toList();
    Stream.concat(
            type.declaration().extended().stream(),
            type.find(Expression.Creation.class).map(Expression.Creation::type))
        .filter(advisor -> LibraryName.SPRING_ADVISOR.matches(advisor.simpleName()))
        .forEach(advisor ->
            found.add(
                new Aspect(
                    advisor.site(),
                    advisor.simpleName(),
                    /* works= */ true,
                    callee -> named.isEmpty() || hasAny(callee, named) || isAny(callee, named))));
  }

  private static boolean hasAny(Callee callee, List<String> annotations) {
    return callee.marks().anyMatch(mark -> annotations.contains(mark.annotation().simpleName()));
  }

  private static boolean isAny(Callee callee, List<String> types) {
    return callee.types().stream().anyMatch(type -> types.contains(Words.afterLastDot(type)));
  }
}
