package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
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

  private final String name;
  private final List<Use> uses = new ArrayList<>();

  private FieldUses(String name) {
    this.name = name;
  }

  static List<Use> of(FieldSymbol field) {
    FieldUses search = new FieldUses(field.declaration().name());
    TypeSymbol outermost = field.owner();
    while (outermost.outer().isPresent()) {
      outermost = outermost.outer().get();
    }
    search.inType(outermost.declaration());
    if (field.declaration().modifiers().contains("protected")) {
      Site seen = outermost.declaration().site();
      field
          .owner()
          .project()
          .subtypesOf(field.owner())
          .map(TypeSymbol::declaration)
          .filter(heir -> !seen.contains(heir.site()))
          .forEach(search::inType);
    }
    return search.uses;
  }

  private void inType(TypeDeclaration type) {
    for (Method method : type.methods()) {
      // Generated accessors exist whether or not anything calls them.
      if (method.mayMention(name) && (method.isConstructor() || !method.isGenerated())) {
        boolean hidden = method.parameters().stream().anyMatch(each -> each.name().equals(name));
        method.body().ifPresent(body -> inBody(body, method.isConstructor(), hidden));
      }
    }
    type.initialisers().forEach(block -> inBody(block.body(), true, false));
    type.memberTypes().forEach(this::inType);
  }

  private void inBody(Statement.Block body, boolean constructs, boolean hidden) {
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
          Expression subject = subject(expression);
          if (isField(subject, hidden) && explained.add(subject.site())) {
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

  private static Expression subject(Expression expression) {
    if (expression instanceof Expression.Assignment assignment) {
      return assignment.target();
    } else if (expression instanceof Expression.Call call) {
      return call.scope().orElse(call);
    } else if (expression instanceof Expression.MethodReference reference) {
      return reference.scope();
    }
    return expression instanceof Expression.Unary unary ? unary.operand() : expression;
  }

  private static String action(Expression expression) {
    if (expression instanceof Expression.Call call) {
      return call.name();
    } else if (expression instanceof Expression.MethodReference reference) {
      return reference.name();
    }
    boolean steps = expression instanceof Expression.Unary unary && unary.operator().length() == 2;
    return steps || expression instanceof Expression.Assignment ? ASSIGNS : READS;
  }

  private boolean isField(Expression expression, boolean hidden) {
    return expression instanceof Expression.Name simple
        ? !hidden && simple.identifier().equals(name)
        : expression instanceof Expression.Select select && select.name().equals(name);
  }
}
