package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the advice that a verdict takes to be harmless without having run it as it is written. */
public record AssumedAdvice(JavaProject project, IdleCode idleCode) {

  /** What is assumed of a pipeline that calls a method to which the advice may apply. */
  public record Assumption(Site site, String text, Predicate<Callee> mayApply) {}

  public List<Assumption> find() {
    return Stream.concat(
            typesMentioning("org.aspectj.lang").flatMap(this::ofAspect),
            typesMentioning("@ImportResource").flatMap(AssumedAdvice::ofXmlBeans))
        .toList();
  }

  private Stream<TypeSymbol> typesMentioning(String word) {
    return project.typesMentioning(word);
  }

  private Stream<Assumption> ofAspect(TypeSymbol type) {
    return type.declaration().methods().stream()
        .flatMap(declared ->
            declared.annotations().stream()
                .filter(annotation -> Aspects.ADVICE.contains(annotation.simpleName()))
                .flatMap(annotation -> ofAdvice(new MethodSymbol(type, declared), annotation)));
  }

  private Stream<Assumption> ofAdvice(MethodSymbol advice, Annotation annotation) {
    Predicate<Callee> mayApply =
        callee -> new Pointcut(advice, callee, 0).of(annotation) != Pointcut.Match.NO;
    Site name = advice.declaration().nameSite();
    if (name.library().isPresent()
        && !Aspects.onlyObserves(advice, annotation.simpleName().equals("Around"), idleCode)) {
      String text = "'%s', an aspect of a library, does no work and hides no failure.";
      return Stream.of(new Assumption(name, text.formatted(advice.displayName()), mayApply));
    }
    return advice
        .find(Expression.Call.class)
        .filter(call -> call.name().equals("proceed"))
        .filter(call -> !call.arguments().stream().allMatch(given -> given.isCallOf("getArgs")))
        .map(call ->
            new Assumption(
                call.site(),
                "The arguments that this advice passes on keep the record's data and its keys.",
                mayApply));
  }

  private static Stream<Assumption> ofXmlBeans(TypeSymbol type) {
    return type.declaration().annotation("ImportResource").stream()
        .map(annotation ->
            new Assumption(
                annotation.site(),
                "The XML bean definitions neither replace nor advise a bean of this pipeline.",
                callee -> true));
  }
}
