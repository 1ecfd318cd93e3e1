package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spring.bean.Annotations;
import dev.eoslint.analyzer.dialect.spring.bean.BoundSettings;
import dev.eoslint.analyzer.dialect.spring.bean.InjectedProperties;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.AnnotationRole;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What Spring injects, and the transactions that it opens around methods. */
final class SpringFrameworkModel implements FrameworkModel {

  private static final String ASYNC = "org.springframework.scheduling.annotation.Async";

  private static final Set<String> WITHOUT_TRANSACTION =
      Set.of("NOT_SUPPORTED", "NEVER", "SUPPORTS");

  private final SpringApplication spring;
  private final InjectedProperties injected;
  private final FactCollector facts;
  private final BoundSettings settings;

  SpringFrameworkModel(
      SpringApplication spring, Configurations configurations, FactCollector facts) {
    this.spring = spring;
    this.injected = new InjectedProperties(configurations);
    this.facts = facts;
    this.settings = new BoundSettings(spring.beans(), configurations);
  }

  @Override
  public Set<String> annotations(AnnotationRole role) {
    return switch (role) {
      case INJECTED_CONSTRUCTOR -> Set.of("Autowired");
      case INITIALISER -> Set.of("EventListener");
      case PREFERRED_IMPLEMENTATION -> Set.of("Primary");
    };
  }

  @Override
  public boolean fills(TypeSymbol type) {
    return settings.contains(type);
  }

  @Override
  public void fill(AbstractValue object, TypeSymbol type, State state) {
    settings.fill(object, type, state);
  }

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    Optional<Integer> listener = spring.listeners().readerOf(variable, state);
    if (listener.isPresent()) {
      return Optional.of(
          new AbstractValue.Opaque(
              Optional.of(owner.resolve(variable.type())), Set.of(listener.get())));
    }
    Optional<AbstractValue> configured =
        injected.value(variable.annotations(), owner, state, frame, engine);
    if (configured.isPresent()) {
      return configured;
    }
    return bean(variable, owner, state, frame, engine);
  }

  private Optional<AbstractValue> bean(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    JavaType type = owner.resolve(variable.type());
    if (!SpringTypes.isKnown(type.name())) {
      return Optional.empty();
    }
    String file = owner.file().path();
    Optional<SpringBeans.Bean> candidate = spring.beans().candidate(variable, type, file);
    if (candidate.isPresent()) {
      return Optional.of(spring.create(candidate.get(), state, frame, engine));
    }
    return spring.bootBean(type, file, state).map(AbstractValue.Reference::new);
  }

  @Override
  public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
    if (frame.isIn(ScopeFact.class) || method.declaration().isConstructor()) {
      return Optional.empty();
    }
    return transactional(method)
        .filter(annotation -> opensTransaction(annotation))
        .filter(
            annotation ->
                spring.managers().means(managerName(annotation), method.owner().file().path()))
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
