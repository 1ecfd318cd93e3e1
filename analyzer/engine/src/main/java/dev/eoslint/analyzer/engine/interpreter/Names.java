package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Locale;
import java.util.Optional;

/**
 * Evaluates simple and qualified names, such as {@code topic}, {@code this.producer} or {@code
 * Config.TOPIC}. It resolves them by Java's scoping rules to local variables, fields, enum
 * constants or types.
 */
record Names(Interpreter interpreter) {

  AbstractValue name(Expression.Name name, ExecutionContext at) {
    return at.state().variable(name.identifier()).orElseGet(() -> outsideOfMethod(name, at));
  }

  private AbstractValue outsideOfMethod(Expression.Name name, ExecutionContext at) {
    AbstractValue value =
        fieldAround(name.identifier(), at)
            .or(() -> staticallyImported(name, at))
            .or(() -> inheritedConstant(name, at))
            .orElseGet(() ->
                new OutlinedValues(interpreter, at)
                    .field(
                        Optional.of(JavaType.of(at.frame().type())),
                        name.identifier(),
                        AbstractValue.opaque()));
    interpreter
        .recorder()
        .read(name.site(), name.identifier(), null, value, at.state(), at.frame());
    return value;
  }

  /** A callback often names a constant of the library's interface that it implements. */
  private Optional<AbstractValue> inheritedConstant(Expression.Name name, ExecutionContext at) {
    return at.frame().type().superTypes().stream()
        .flatMap(parent ->
            interpreter
                .semantics()
                .constant(parent.name(), name.identifier(), name.site())
                .stream())
        .findFirst();
  }

  AbstractValue select(Expression.Select select, ExecutionContext at) {
    Optional<JavaType> type = typeMeant(select.scope(), at);
    if (type.isPresent()) {
      AbstractValue value =
          staticField(type.get(), select.name(), select.site(), at)
              .orElseGet(AbstractValue::opaque);
      interpreter
          .recorder()
          .read(select.site(), select.name(), null, value, at.state(), at.frame());
      return value;
    }
    return unresolvedKey(select, at)
        .orElseGet(() -> fieldOf(interpreter.evaluate(select.scope(), at), select, at));
  }

  /** A class of keys, such as {@code SaslConfigs}, may come from any import on demand. */
  private static Optional<AbstractValue> unresolvedKey(
      Expression.Select select, ExecutionContext at) {
    return select
        .scope()
        .simpleName()
        .filter(name -> name.endsWith("Configs") && at.frame().type().fieldInScope(name).isEmpty())
        .map(name -> Value.unseenConstant(name, select.name(), select.site()))
        .filter(Value::isUnseenConstant)
        .map(AbstractValue::of);
  }

  /**
   * Returns the field that {@code select} names on {@code scope}. Where a subclass hides it, the
   * static type decides.
   */
  Optional<FieldSymbol> fieldMeant(
      AbstractValue scope, Expression.Select select, ExecutionContext at) {
    Optional<TypeSymbol> type = at.state().projectTypeOf(scope);
    return type.filter(known -> known.lineage().size() > 1)
        .flatMap(known -> new TypedExpression(select, at.frame().type()).field())
        .or(() -> type.flatMap(known -> known.field(select.name())));
  }

  /** Evaluates {@code select}, whose scope has evaluated to {@code scope}. */
  AbstractValue fieldOf(AbstractValue scope, Expression.Select select, ExecutionContext at) {
    if (!(scope instanceof AbstractValue.Reference)) {
      ImplicitExceptions.mayThrow("NullPointerException", at);
    }
    AbstractValue value =
        fieldMeant(scope, select, at)
            .map(field ->
                StaticFields.isStatic(field)
                    ? interpreter.staticFields().read(field, at)
                    : interpreter.fields().read(holderOf(field, scope, at), field, at))
            .or(() ->
                select.name().equals("length")
                    ? Sequences.size(scope, select.site(), at.state())
                    : Optional.empty())
            .orElseGet(() ->
                new OutlinedValues(interpreter, at)
                    .field(
                        scope
                            .typeIfOpaque()
                            .or(() -> at.state().projectTypeOf(scope).map(JavaType::of)),
                        select.name(),
                        interpreter.fields().readOpaque(scope, select.name(), at.state())));
    interpreter.recorder().read(select.site(), select.name(), scope, value, at.state(), at.frame());
    return value;
  }

  /**
   * An injected bean is only named until it is used. Reading a setting from its field, as in {@code
   * settings.prefix}, uses it just as a call of the getter does.
   */
  private AbstractValue holderOf(FieldSymbol field, AbstractValue scope, ExecutionContext at) {
    return scope
        .typeIfOpaque()
        .filter(type -> scope.sources().isEmpty())
        .flatMap(JavaType::symbol)
        .filter(type -> interpreter.symbolicInputs().isSetAtStartup(field, type))
        .map(type -> interpreter.symbolicInputs().singleton(type, at.state()))
        .orElse(scope);
  }

  AbstractValue self(Expression.This self, ExecutionContext at) {
    return self.qualifier()
        .filter(qualifier -> !qualifier.equals(at.frame().type().declaration().name()))
        .map(qualifier -> outerInstance(qualifier, at))
        .orElse(at.frame().self());
  }

  private AbstractValue outerInstance(String qualifier, ExecutionContext at) {
    return at.frame()
        .type()
        .resolveName(qualifier)
        .flatMap(JavaType::symbol)
        .flatMap(type ->
            interpreter
                .enclosingInstances()
                .first(
                    at, each -> Optional.of(each.self()).filter(self -> each.type().equals(type))))
        .orElseGet(AbstractValue::opaque);
  }

  /** Returns the type that {@code expression} names, unless a variable or field hides it. */
  Optional<JavaType> typeMeant(Expression expression, ExecutionContext at) {
    if (expression instanceof Expression.TypeExpression type) {
      return Optional.of(at.frame().type().resolve(type.type()));
    }
    Optional<String> written = expression.dottedName();
    if (written.isEmpty()) {
      return Optional.empty();
    }
    String first = firstPart(written.get());
    boolean hidden =
        at.state().variable(first).isPresent() || at.frame().type().fieldInScope(first).isPresent();
    if (hidden) {
      return Optional.empty();
    }
    return at.frame().type().resolveName(written.get()).filter(type -> isType(type, written.get()));
  }

  /**
   * Returns whether a name is a type. One in capitals is a constant after a class, and a type, such
   * as UUID, after a package.
   */
  private static boolean isType(JavaType type, String written) {
    String last = Words.afterLastDot(written);
    boolean looksConstant =
        last.length() > 1
            && last.equals(last.toUpperCase(Locale.ROOT))
            && written
                .substring(0, written.length() - last.length())
                .chars()
                .anyMatch(Character::isUpperCase);
    return type.symbol().isPresent()
        || (!last.isEmpty() && Character.isUpperCase(last.charAt(0)) && !looksConstant);
  }

  static String firstPart(String dotted) {
    int dot = dotted.indexOf('.');
    return dot < 0 ? dotted : dotted.substring(0, dot);
  }

  private Optional<AbstractValue> fieldAround(String name, ExecutionContext at) {
    return interpreter.enclosingInstances().first(at, each -> member(each, name, at));
  }

  private Optional<AbstractValue> member(
      EnclosingInstances.Enclosing scope, String name, ExecutionContext at) {
    if (scope.type().hasEnumConstant(name)) {
      return Optional.of(interpreter.enumConstants().constant(scope.type(), name, at));
    }
    return scope
        .type()
        .field(name)
        .map(field ->
            StaticFields.isStatic(field)
                ? interpreter.staticFields().read(field, at)
                : interpreter.fields().read(scope.self(), field, at))
        .or(() -> scope.captured(name, at.state()));
  }

  private Optional<AbstractValue> staticallyImported(Expression.Name name, ExecutionContext at) {
    Optional<AbstractValue> guess = Optional.empty();
    for (JavaFile.Import declared : at.frame().type().file().imports()) {
      if (declared.mayImportMember(name.identifier())) {
        String owner = declared.memberOwner();
        JavaType type = at.frame().type().named(owner);
        Optional<AbstractValue> value = staticField(type, name.identifier(), name.site(), at);
        boolean guessed =
            declared.onDemand()
                && value.filter(each -> Value.isUnseenConstant(each.asValue())).isPresent();
        if (value.isPresent() && !guessed) {
          return value;
        }
        // Whichever class has SSL_PROTOCOL_CONFIG, it is a key of its own.
        if (guessed
            && owner.startsWith("org.apache.kafka.")
            && name.identifier().endsWith("_CONFIG")) {
          guess = value;
        }
      }
    }
    return guess;
  }

  private Optional<AbstractValue> staticField(
      JavaType type, String name, Site site, ExecutionContext at) {
    if (type.symbol().isPresent()) {
      TypeSymbol symbol = type.symbol().get();
      if (symbol.hasEnumConstant(name)) {
        return Optional.of(interpreter.enumConstants().constant(symbol, name, at));
      }
      Optional<FieldSymbol> field = symbol.field(name);
      if (field.isPresent()) {
        return Optional.of(interpreter.staticFields().read(field.get(), at));
      }
      return symbol.superTypes().stream()
          .filter(inherited -> inherited.symbol().isEmpty())
          .flatMap(inherited -> libraryConstant(inherited.name(), name, site).stream())
          .findFirst();
    }
    return libraryConstant(type.name(), name, site);
  }

  private Optional<AbstractValue> libraryConstant(String type, String name, Site site) {
    Optional<AbstractValue> value = interpreter.semantics().constant(type, name, site);
    if (value.isPresent()) {
      return value;
    }
    if (name.equals("INSTANCE") && type.contains(".")) {
      // The one object of a singleton, whose calls may have effects.
      return Optional.of(AbstractValue.ofType(JavaType.library(type)));
    }
    boolean looksConstant = name.equals(name.toUpperCase(Locale.ROOT)) && type.contains(".");
    return looksConstant
        ? Optional.of(AbstractValue.of(Value.unseenConstant(type, name, site)))
        : Optional.empty();
  }
}
