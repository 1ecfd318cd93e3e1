package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Binds the names in one member of a class to its local variables, by the scopes of JLS 6.3. */
final class LocalBindings {
  private final IdentityHashMap<Expression.Name, Optional<LocalSymbol>> names =
      new IdentityHashMap<>();

  private final List<LocalSymbol> all = new ArrayList<>();

  /** The local and anonymous classes, each before those inside it. */
  private final List<TypeSymbol> classes = new ArrayList<>();

  private final Map<String, LocalSymbol> visible = new HashMap<>();

  /** What {@link #visible} held before each declaration that is in scope. */
  private final Deque<Hidden> hidden = new ArrayDeque<>();

  private TypeSymbol type;

  private record Hidden(String name, @Nullable LocalSymbol symbol) {}

  /** The pattern variables that a condition introduces. */
  private record Matches(List<LocalSymbol> whenTrue, List<LocalSymbol> whenFalse) {
    static final Matches NONE = new Matches(List.of(), List.of());
  }

  private LocalBindings(TypeSymbol type) {
    this.type = type;
  }

  static LocalBindings of(Method method, TypeSymbol owner) {
    LocalBindings bindings = new LocalBindings(owner);
    bindings.method(method);
    return bindings;
  }

  static LocalBindings of(Statement block, TypeSymbol owner) {
    LocalBindings bindings = new LocalBindings(owner);
    bindings.statement(block);
    return bindings;
  }

  static LocalBindings of(Expression value, TypeSymbol owner) {
    LocalBindings bindings = new LocalBindings(owner);
    bindings.expression(value);
    return bindings;
  }

  List<LocalSymbol> all() {
    return all;
  }

  boolean has(Expression.Name name) {
    return names.containsKey(name);
  }

  Optional<LocalSymbol> symbolOf(Expression.Name name) {
    return names.getOrDefault(name, Optional.empty());
  }

  /** Returns the innermost local or anonymous class whose members hold {@code site}. */
  Optional<TypeSymbol> classAround(Site site) {
    return classes.stream()
        .filter(each -> holds(each.declaration(), site))
        .reduce((outer, inner) -> inner);
  }

  private void method(Method method) {
    scoped(
        List.of(),
        () -> {
          MethodSymbol symbol = new MethodSymbol(type, method);
          method.parameters().forEach(each -> open(create(each, symbol, null)));
          method.body().ifPresent(this::statement);
        });
  }

  private void members(TypeDeclaration declaration) {
    TypeSymbol outer = type;
    type = outer.inner(declaration);
    classes.add(type);
    declaration.initialValues().forEach(this::statement);
    declaration.initialisers().forEach(each -> statement(each.body()));
    declaration.methods().forEach(this::method);
    declaration.memberTypes().forEach(this::members);
    type = outer;
  }

  private void statement(Statement code) {
    if (code instanceof Statement.Block block) {
      scoped(List.of(), () -> block.statements().forEach(this::statement));
    } else if (code instanceof Statement.LocalVariables locals) {
      for (Variable each : locals.variables()) {
        open(create(each, null, null));
        each.initialiser().ifPresent(this::expression);
      }
    } else if (code instanceof Statement.If choice) {
      choice(choice);
    } else if (code instanceof Statement.Loop loop) {
      loop(loop);
    } else if (code instanceof Statement.Try attempt) {
      scoped(
          List.of(),
          () -> {
            attempt.resources().forEach(this::statement);
            statement(attempt.body());
          });
      attempt
          .handlers()
          .forEach(each ->
              scoped(List.of(create(parameterOf(each), null, null)), () -> statement(each.body())));
      attempt.finallyBlock().ifPresent(this::statement);
    } else if (code instanceof Statement.Labeled labeled) {
      statement(labeled.body());
    } else if (code instanceof Statement.Synchronized guarded) {
      expression(guarded.lock());
      statement(guarded.body());
    } else if (code instanceof Statement.LocalType local) {
      members(local.declaration());
    } else {
      TreeParts.of(code).forEach(this::expression);
    }
  }

  private void choice(Statement.If choice) {
    Matches matches = condition(choice.condition());
    scoped(matches.whenTrue, () -> statement(choice.whenTrue()));
    scoped(matches.whenFalse, () -> choice.whenFalse().ifPresent(this::statement));
    if (!matches.whenFalse.isEmpty() && jumps(choice.whenTrue())) {
      matches.whenFalse.forEach(this::open);
    } else if (!matches.whenTrue.isEmpty()
        && choice.whenFalse().filter(LocalBindings::jumps).isPresent()) {
      matches.whenTrue.forEach(this::open);
    }
  }

  private void loop(Statement.Loop loop) {
    List<LocalSymbol> afterward = new ArrayList<>();
    scoped(
        List.of(),
        () -> {
          loop.initialisers().forEach(this::statement);
          loop.iterable().ifPresent(this::expression);
          loop.element().ifPresent(each -> open(create(each, null, loop.iterable().orElse(null))));
          Matches matches = loop.condition().map(this::condition).orElse(Matches.NONE);
          afterward.addAll(matches.whenFalse);
          scoped(
              loop.kind() == Statement.LoopKind.DO ? List.of() : matches.whenTrue,
              () -> {
                scoped(List.of(), () -> statement(loop.body()));
                loop.updates().forEach(this::expression);
              });
        });
    if (!afterward.isEmpty()
        && TreeWalk.find(Statement.Break.class, loop.body()).findAny().isEmpty()) {
      afterward.forEach(this::open);
    }
  }

  private Matches condition(Expression code) {
    if (code instanceof Expression.InstanceOf test) {
      expression(test.operand());
      return new Matches(
          test.binding().map(each -> create(each, null, null)).stream().toList(), List.of());
    } else if (code instanceof Expression.Unary not && not.operator().equals("!")) {
      Matches inner = condition(not.operand());
      return new Matches(/* whenTrue= */ inner.whenFalse, /* whenFalse= */ inner.whenTrue);
    } else if (code instanceof Expression.Binary both && both.isLogical()) {
      Matches left = condition(both.left());
      if (both.right() instanceof Expression.Unsupported) {
        // The front end leaves it open in this way whether the component of a record pattern
        // matches.
        return left;
      }
      boolean and = both.operator().equals("&&");
      List<LocalSymbol> bound = new ArrayList<>(and ? left.whenTrue : left.whenFalse);
      scoped(
          List.copyOf(bound),
          () -> {
            Matches right = condition(both.right());
            bound.addAll(and ? right.whenTrue : right.whenFalse);
          });
      return and ? new Matches(bound, List.of()) : new Matches(List.of(), bound);
    }
    expression(code);
    return Matches.NONE;
  }

  private void expression(Expression code) {
    if (code instanceof Expression.Name name) {
      Optional<LocalSymbol> local = lookUp(name.identifier());
      names.put(name, local);
      local.ifPresent(known -> known.mentions.add(name));
    } else if (code instanceof Expression.InstanceOf
        || (code instanceof Expression.Binary both && both.isLogical())) {
      var _ = condition(code);
    } else if (code instanceof Expression.Conditional choice) {
      Matches matches = condition(choice.condition());
      scoped(matches.whenTrue, () -> expression(choice.whenTrue()));
      scoped(matches.whenFalse, () -> expression(choice.whenFalse()));
    } else if (code instanceof Expression.Lambda lambda) {
      scoped(
          lambda.parameters().stream().map(each -> create(each, null, null)).toList(),
          () -> statement(lambda.body()));
    } else if (code instanceof Expression.Switch choice) {
      expression(choice.selector());
      scoped(List.of(), () -> choice.cases().forEach(this::switchCase));
    } else if (code instanceof Expression.Creation made) {
      made.outer().ifPresent(this::expression);
      made.arguments().forEach(this::expression);
      made.body().ifPresent(this::members);
    } else {
      for (Expression part : TreeParts.of(code)) {
        expression(part);
      }
      if (code.assigned().orElse(null) instanceof Expression.Name target) {
        symbolOf(target).ifPresent(local -> local.writes.add(new TypedExpression(code, type)));
      }
    }
  }

  /** Binds a case. What one with a colon declares stays in scope for the later ones. */
  private void switchCase(Expression.Case each) {
    if (each.arrow()) {
      scoped(List.of(), () -> each.body().forEach(this::statement));
    } else {
      each.body().forEach(this::statement);
    }
  }

  /** Returns the local of this name, unless a field of a class inside its scope hides it. */
  private Optional<LocalSymbol> lookUp(String name) {
    LocalSymbol local = visible.get(name);
    if (local == null) {
      return Optional.empty();
    }
    for (TypeSymbol around = type;
        around != null && !around.equals(local.owner());
        around = around.outer().orElse(null)) {
      if (around.field(name).isPresent()) {
        return Optional.empty();
      }
    }
    return Optional.of(local);
  }

  private LocalSymbol create(
      Variable declaration, @Nullable MethodSymbol parameterOf, @Nullable Expression iterable) {
    LocalSymbol local = new LocalSymbol(type, declaration, parameterOf, iterable);

    all.add(local);
    return local;
  }

  private void open(LocalSymbol local) {
    String name = local.declaration().name();
    hidden.push(new Hidden(name, visible.put(name, local)));
  }

  /** Binds some code with these locals in scope, and then closes all that it has declared. */
  private void scoped(List<LocalSymbol> locals, Runnable code) {
    int before = hidden.size();
    locals.forEach(this::open);
    code.run();
    while (hidden.size() > before) {
      Hidden last = hidden.pop();
      visible.compute(last.name, (name, closed) -> last.symbol);
    }
  }

  /**
   * Returns whether a member holds a site. The range of an anonymous class also covers the
   * arguments before its body.
   */
  private static boolean holds(TypeDeclaration type, Site site) {
    return type.methods().stream().anyMatch(each -> each.site().contains(site))
        || type.fields().stream().anyMatch(each -> each.site().contains(site))
        || type.initialisers().stream().anyMatch(each -> each.body().site().contains(site));
  }

  /** Returns whether a statement is seen to end in a jump on every path. */
  private static boolean jumps(Statement code) {
    if (code instanceof Statement.Block block) {
      return block.statements().stream().anyMatch(LocalBindings::jumps);
    } else if (code instanceof Statement.If choice) {
      return jumps(choice.whenTrue())
          && choice.whenFalse().filter(LocalBindings::jumps).isPresent();
    } else if (code instanceof Statement.Try attempt) {
      return jumps(attempt.body())
          && attempt.handlers().stream().allMatch(each -> jumps(each.body()));
    }
    return code instanceof Statement.Return
        || code instanceof Statement.Throw
        || code instanceof Statement.Break
        || code instanceof Statement.Continue
        || code instanceof Statement.Yield;
  }

  private static Variable parameterOf(Statement.Catch handler) {
    TypeName caught =
        handler.types().size() == 1
            ? handler.types().get(0)
            : new TypeName(handler.site(), "var", List.of(), 0);
    return new Variable(
        handler.site(), handler.variable(), caught, Optional.empty(), Set.of(), List.of());
  }
}
