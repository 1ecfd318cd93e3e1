package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spring.bean.Annotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What Spring's proxies do around methods. */
final class MethodProxies implements FrameworkModel {
  private static final String ASYNC = "org.springframework.scheduling.annotation.Async";

  private static final Set<String> WITHOUT_TRANSACTION =
      Set.of("NOT_SUPPORTED", "NEVER", "SUPPORTS");

  private final KafkaManagers managers;
  private final FactCollector facts;

  MethodProxies(KafkaManagers managers, FactCollector facts) {
    this.managers = managers;
    this.facts = facts;
  }

  @Override
  public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
    if (frame.isIn(ScopeFact.class) || method.declaration().isConstructor()) {
      return Optional.empty();
    }
    return transactional(method)
        .filter(annotation -> opensTransaction(annotation))
        .filter(annotation -> managers.means(managerName(annotation), method.owner().file().path()))
        .map(
            annotation -> {
              ScopeFact scope =
                  new ScopeFact(
                      annotation.site(),
                      TransactionScope.Kind.TRANSACTIONAL_METHOD,
                      frame.path(),
                      Optional.empty());
              facts.addScope(scope);
              return scope;
            });
  }

  /** A call on the same object does not pass the proxy that gives it to another thread. */
  @Override
  public boolean runsElsewhere(MethodSymbol method, AbstractValue self, Frame frame) {
    Set<String> modifiers = method.declaration().modifiers();
    if (modifiers.contains("private")
        || modifiers.contains("static")
        || self.equals(frame.self())) {
      return false;
    }
    TypeSymbol owner = method.owner();
    boolean annotated =
        Annotations.find(method.declaration().annotations(), ASYNC, owner).isPresent()
            || Annotations.find(owner.declaration().annotations(), ASYNC, owner).isPresent();
    return annotated
        && !method.declaration().isConstructor()
        && !method.owner().project().filesContaining("EnableAsync").isEmpty();
  }

  private static Optional<Annotation> transactional(MethodSymbol method) {
    return transactional(method.declaration().annotations(), method.owner())
        .or(
            () ->
                method.declaration().modifiers().contains("private")
                    ? Optional.empty()
                    : transactional(method.owner().declaration().annotations(), method.owner()));
  }

  private static Optional<Annotation> transactional(List<Annotation> annotations, TypeSymbol in) {
    return Annotations.find(annotations, SpringTypes::isTransactional, in);
  }

  private static boolean opensTransaction(Annotation annotation) {
    return annotation
        .member("propagation")
        .map(
            member ->
                member instanceof Expression.Select select
                    ? select.name()
                    : member instanceof Expression.Name name ? name.identifier() : "")
        .filter(WITHOUT_TRANSACTION::contains)
        .isEmpty();
  }

  private static Optional<String> managerName(Annotation annotation) {
    return annotation
        .member("transactionManager")
        .or(() -> annotation.member("value"))
        .filter(Expression.Literal.class::isInstance)
        .map(literal -> ((Expression.Literal) literal).text());
  }
}
