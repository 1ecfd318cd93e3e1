package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.record.Read;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Translates simple and qualified names into the local variables, fields and constants of the crash
 * checker's intermediate representation.
 */
record Names(Session session) {
  private static final Set<String> WHOLE_NUMBERS =
      LibraryHints.words("int long short byte Integer Long Short Byte");
  private static final Map<String, Object> JDK_CONSTANTS =
      Map.of(
          "Boolean.TRUE",
          true,
          "Boolean.FALSE",
          false,
          "Long.MAX_VALUE",
          Long.MAX_VALUE,
          "Long.MIN_VALUE",
          Long.MIN_VALUE,
          "Integer.MAX_VALUE",
          (long) Integer.MAX_VALUE,
          "Integer.MIN_VALUE",
          (long) Integer.MIN_VALUE);

  Op name(Expression.Name written, Scope scope) {
    String name = written.identifier();
    if (scope.locals().containsKey(name)) {
      return new Op.Local(name);
    }
    Optional<Read> read = session.recording.read(written.site(), name, scope.path());
    for (TypeSymbol type : scope.type().enclosing().toList()) {
      Optional<Op> member = member(type, name, read);
      if (member.isPresent()) {
        return member.get();
      }
    }
    for (JavaFile.Import declared : scope.type().file().imports()) {
      if (declared.mayImportMember(name)) {
        JavaType owner = scope.type().named(declared.memberOwner());
        if (owner
            .symbol()
            .map(type -> member(type, name, read).isPresent())
            .orElse(isUpper(name))) {
          return ofType(owner, name, read);
        }
      }
    }
    // What is left is captured by a local class, or inherited from a library.
    return new Op.Local(name);
  }

  Op select(Expression.Select select, Scope scope) {
    String name = select.name();
    Optional<Read> read = session.recording.read(select.site(), name, scope.path());
    Optional<JavaType> type = typeMeant(select.scope(), scope);
    if (type.isPresent()) {
      return ofType(type.get(), name, read);
    }
    Op owner = session.expressions.lower(select.scope(), scope);
    Optional<FieldSymbol> field = fieldOf(select, scope).or(() -> read.flatMap(Read::field));
    if (field.isPresent()) {
      return field(owner, field.get(), read);
    }
    return name.equals("length")
        ? OpTrees.call(select.site(), LibraryHints.ARRAY, "size", owner, List.of())
        : new Op.Field(owner, new Slot("", name), null);
  }

  private Optional<Op> member(TypeSymbol type, String name, Optional<Read> read) {
    return type.hasEnumConstant(name)
        ? Optional.of(new Op.Constant(name))
        : type.field(name).map(field -> field(new Op.Self(), field, read));
  }

  private Op ofType(JavaType type, String name, Optional<Read> read) {
    Optional<Op> member = type.symbol().flatMap(symbol -> member(symbol, name, read));
    if (member.isPresent()) {
      return member.get();
    }
    Object value = JDK_CONSTANTS.get(type.simpleName() + "." + name);
    if (value != null) {
      return new Op.Constant(value);
    }
    return isUpper(name)
        ? new Op.Constant(name)
        : new Op.Field(Op.NOTHING, new Slot(type.name(), name), null);
  }

  private Op field(Op owner, FieldSymbol field, Optional<Read> read) {
    Variable declared = field.declaration();
    Optional<String> text = read.flatMap(Read::constant);
    if (text.isEmpty()
        && (declared.isFinal() || isOfInterface(field))
        && declared.initialiser().orElse(null) instanceof Expression.Literal literal
        && literal.kind() != Expression.LiteralKind.NULL) {
      text = Optional.of(literal.text());
    }
    Op.Field plain =
        new Op.Field(
            declared.isStatic() || isOfInterface(field) ? Op.NOTHING : owner,
            slot(field),
            text.flatMap(known -> constant(known, field)).orElse(null));
    return new EnumTables(session).flag(plain, field);
  }

  private static boolean isOfInterface(FieldSymbol field) {
    return field.owner().isInterface();
  }

  /** The interpreter knows every constant as a text; the declared type tells what it is. */
  private static Optional<Op.Constant> constant(String text, FieldSymbol field) {
    String type = field.declaration().type().simpleName();
    if (type.equalsIgnoreCase("boolean")) {
      return Optional.of(new Op.Constant(Boolean.valueOf(text)));
    } else if (WHOLE_NUMBERS.contains(type)) {
      return Optional.of(text)
          .filter(Scalars::isNumber)
          .map(each -> new Op.Constant(Long.valueOf(each)));
    }
    boolean textual =
        type.equals("String")
            || field.type().symbol().filter(each -> each.hasEnumConstant(text)).isPresent();
    return textual ? Optional.of(new Op.Constant(text)) : Optional.empty();
  }

  Slot slot(FieldSymbol field) {
    Slot slot =
        new Slot(
            field.owner().qualifiedName(),
            field.declaration().name(),
            field.declaration().isTransient());
    session.fields.putIfAbsent(slot, field);
    return slot;
  }

  /** Returns the type that an expression has by the declarations alone. */
  Optional<JavaType> declaredType(Expression expression, Scope scope) {
    if (expression instanceof Expression.Name name) {
      return scope
          .locals()
          .getOrDefault(
              name.identifier(),
              scope.type().fieldInScope(name.identifier()).map(FieldSymbol::type));
    } else if (expression instanceof Expression.Select select) {
      return fieldOf(select, scope).map(FieldSymbol::type);
    } else if (expression instanceof Expression.This self && self.qualifier().isPresent()) {
      return scope.type().resolveName(self.qualifier().get());
    } else if (expression instanceof Expression.Super && scope.type().superClass().isPresent()) {
      return scope.type().superClass().map(JavaType::of);
    } else if (expression instanceof Expression.This || expression instanceof Expression.Super) {
      return Optional.of(JavaType.of(scope.type()));
    } else if (expression instanceof Expression.Cast cast) {
      return Optional.of(scope.type().resolve(cast.type()));
    } else if (expression instanceof Expression.Creation creation) {
      return Optional.of(scope.type().resolve(creation.type()));
    }
    return Optional.empty();
  }

  private Optional<FieldSymbol> fieldOf(Expression.Select select, Scope scope) {
    return typeMeant(select.scope(), scope)
        .or(() -> declaredType(select.scope(), scope))
        .flatMap(JavaType::symbol)
        .flatMap(type -> type.field(select.name()));
  }

  /** Returns the type that an expression names, unless a variable or a field hides it. */
  Optional<JavaType> typeMeant(Expression expression, Scope scope) {
    if (expression instanceof Expression.TypeExpression type) {
      return Optional.of(scope.type().resolve(type.type()));
    }
    Deque<String> parts = new ArrayDeque<>();
    Expression rest = expression;
    while (rest instanceof Expression.Select select) {
      parts.addFirst(select.name());
      rest = select.scope();
    }
    if (!(rest instanceof Expression.Name first)
        || scope.locals().containsKey(first.identifier())
        || scope.type().fieldInScope(first.identifier()).isPresent()) {
      return Optional.empty();
    }
    parts.addFirst(first.identifier());
    String last = parts.getLast();
    boolean looksLikeType =
        Character.isUpperCase(last.charAt(0))
            && !(isUpper(last)
                && parts.stream().filter(part -> Character.isUpperCase(part.charAt(0))).count()
                    > 1);
    return scope
        .type()
        .resolveName(String.join(".", parts))
        .filter(type -> looksLikeType || type.symbol().isPresent());
  }

  private static boolean isUpper(String name) {
    return name.equals(name.toUpperCase(Locale.ROOT));
  }
}
