package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lists, from syntax, the reads, assignments and method calls of one field in its top-level class
 * and, for a protected field, in subclasses. They show the field's initial value, and whether code
 * outside the pipeline changes it.
 */
final class FieldUses {
  static final String ASSIGNS = "=";
  static final String READS = "";

  /**
   * One use.
   *
   * @param action the method that is called on the field, {@link #ASSIGNS} or {@link #READS}
   * @param value what is assigned
   * @param member the method or initialiser that holds it
   * @param constructs whether it happens while the object is made, and not in a callback from there
   */
  record Use(
      Site site, String action, Optional<Expression> value, Site member, boolean constructs) {}

  private final FieldSymbol field;
  private final List<Use> uses = new ArrayList<>();

  private FieldUses(FieldSymbol field) {
    this.field = field;
  }

  static List<Use> of(FieldSymbol field) {
    FieldUses search = new FieldUses(field);
    TypeSymbol outermost = field.owner().enclosing().reduce((inner, outer) -> outer).orElseThrow();
    search.inType(outermost);
    if (field.declaration().modifiers().contains("protected")) {
      outermost
          .project()
          .subtypesOf(field.owner())
          .filter(heir -> !outermost.declaration().site().contains(heir.declaration().site()))
          .forEach(search::inType);
    }
    return search.uses;
  }

  private void inType(TypeSymbol type) {
    for (Method method : type.declaration().methods()) {
      // Generated accessors exist whether or not anything calls them.
      if (method.isConstructor() || !method.isGenerated()) {
        method.body().ifPresent(body -> inBody(body, method.isConstructor(), type));
      }
    }
    type.declaration().initialisers().forEach(block -> inBody(block.body(), true, type));
    type.declaration().memberTypes().forEach(member -> inType(type.inner(member)));
  }

  private void inBody(Statement.Block body, boolean constructs, TypeSymbol in) {
    List<Site> callbacks = new ArrayList<>();
    Set<Site> explained = new HashSet<>();
    Consumer<Expression> visitor =
        expression -> {
          Site site = expression.site();
          if (expression instanceof Expression.Lambda) {
            callbacks.add(site);
          } else if (expression instanceof Expression.Creation creation) {
            creation.body().ifPresent(type -> callbacks.add(type.site()));
          }
          Expression subject = subject(new TypedExpression(expression, in));
          if (new TypedExpression(subject, in).mayName(field) && explained.add(subject.site())) {
            Optional<Expression> value =
                expression instanceof Expression.Assignment store && store.operator().equals("=")
                    ? Optional.of(store.value())
                    : Optional.empty();
            boolean atOnce =
                constructs && callbacks.stream().noneMatch(each -> each.contains(site));
            uses.add(new Use(site, action(expression), value, body.site(), atOnce));
          }
        };
    new TreeWalk(visitor).visit(body);
  }

  private static Expression subject(TypedExpression code) {
    return code.assigned().or(code::receiver).orElse(code).expression();
  }

  private static String action(Expression expression) {
    return expression.methodName().orElse(expression.assigned().isPresent() ? ASSIGNS : READS);
  }
}
