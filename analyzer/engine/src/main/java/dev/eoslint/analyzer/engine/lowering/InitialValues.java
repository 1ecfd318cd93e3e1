package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the value that a field has when the model checker starts a pipeline, such as {@code 0},
 * {@code false} or an empty list. It goes by the field's initializer, the assignments in
 * constructors and Java's defaults.
 */
record InitialValues(Session session) {
  private static final Set<String> INJECTING =
      LibraryHints.words(
          "Autowired Inject Resource Value ConfigProperty Channel PersistenceContext Property");
  static final String HOLDER = "java.util.concurrent.atomic.AtomicReference";

  private static final String LATCH = "java.util.concurrent.CountDownLatch";

  private static final Pattern MAKES_EMPTY =
      Pattern.compile("new\\w*(Set|List|Map|Queue|Deque)|newSetFromMap|synchronized\\w+");

  /** Returns the value that Java gives a field, unless a container fills it. */
  static Optional<Op> byDefault(Variable field) {
    String type = field.type().arrayDepth() > 0 ? "" : field.type().name();
    if (field.annotations().stream().anyMatch(each -> INJECTING.contains(each.simpleName()))) {
      return Optional.empty();
    }
    return switch (type) {
      case "boolean" -> Optional.of(new Op.Constant(false));
      case "int", "long", "short", "byte" -> Optional.of(new Op.Constant(0L));
      case "double", "float", "char" -> Optional.empty();
      default -> Optional.of(Op.NOTHING);
    };
  }

  /**
   * Returns the initial value, if it is known.
   *
   * @param outside the uses of the field that are no part of the program
   */
  Optional<Op> of(FieldSymbol field, List<FieldUses.Use> all, List<FieldUses.Use> outside) {
    if (outside.stream().anyMatch(use -> LibraryMethod.ADDS.has(use.action()))) {
      return Optional.empty();
    }
    List<Optional<Expression>> values = new ArrayList<>();
    all.stream()
        .filter(use -> use.constructs() && use.action().equals(FieldUses.ASSIGNS))
        .forEach(use -> values.add(use.value()));
    if (field.type().is(LATCH) && !outside.isEmpty()) {
      // Another thread may count it down at any time.
      return Optional.empty();
    }
    if (values.isEmpty() && field.declaration().initialiser().isPresent()) {
      values.add(field.declaration().initialiser());
    }
    boolean primitive = byDefault(field.declaration()).filter(Op.NOTHING::equals).isEmpty();
    if (values.isEmpty()) {
      // A setter or a life-cycle method fills it; one that resets a number changes nothing.
      outside.stream()
          .filter(use -> use.action().equals(FieldUses.ASSIGNS))
          .map(FieldUses.Use::value)
          .filter(value -> !primitive || !(value.orElse(null) instanceof Expression.Literal))
          .forEach(values::add);
    }
    if (values.isEmpty()) {
      return byDefault(field.declaration());
    }
    List<Optional<Op>> lowered =
        values.stream().map(each -> each.flatMap(value -> value(value, field))).distinct().toList();
    return lowered.size() == 1 ? lowered.get(0) : Optional.empty();
  }

  /** Returns an empty collection of the field's type, for one that is handed in from outside. */
  static Optional<Op> empty(FieldSymbol field) {
    String type = field.type().name();
    return LibraryTypes.isCollection(type) || LibraryTypes.isAtomic(type)
        ? Optional.of(creation(field, type, List.of()))
        : Optional.empty();
  }

  /**
   * Returns a holder of what {@code Suppliers.memoize(HashMap::new)} gives on each {@code get()},
   * if that is the value of {@code field}.
   */
  Optional<Op> memoized(FieldSymbol field) {
    return field
        .declaration()
        .initialiser()
        .filter(value -> field.declaration().isFinal())
        .flatMap(value -> FixedSuppliers.memoizedBy(value, field.owner()))
        .flatMap(function -> supplied(function, field))
        .filter(Op.Call.class::isInstance)
        .map(value -> holder(field.declaration().site(), value));
  }

  /** Returns an object whose {@code get()} always gives {@code value}. */
  static Op holder(Site site, Op value) {
    return OpTrees.call(site, HOLDER, Method.CONSTRUCTOR, null, List.of(value));
  }

  private Optional<Op> supplied(Expression function, FieldSymbol field) {
    if (function instanceof Expression.Lambda lambda
        && lambda.body() instanceof Statement.ExpressionStatement only) {
      return value(only.expression(), field);
    }
    return function instanceof Expression.MethodReference reference
            && reference.name().equals("new")
        ? session
            .names
            .typeMeant(reference.scope(), Scope.of(field.owner(), List.of()))
            .filter(type ->
                LibraryTypes.isCollection(type.name()) || LibraryTypes.isAtomic(type.name()))
            .map(type -> creation(field, type.name(), List.of()))
        : Optional.empty();
  }

  /** Returns an empty array for a field that starts with one, unless its constructor fills it. */
  static Optional<Op> emptyArray(FieldSymbol field, List<FieldUses.Use> uses) {
    List<FieldUses.Use> early = uses.stream().filter(FieldUses.Use::constructs).toList();
    return Stream.concat(
            field.declaration().initialiser().stream(),
            early.stream().flatMap(use -> use.value().stream()))
        .filter(it -> it instanceof Expression.ArrayCreation array && array.elements().isEmpty())
        .filter(any -> early.stream().allMatch(use -> use.value().isPresent()))
        .findFirst()
        .map(array -> OpTrees.call(array.site(), LibraryHints.ARRAY, "of", null, List.of()));
  }

  private Optional<Op> value(Expression value, FieldSymbol field) {
    if (value instanceof Expression.Creation creation) {
      String type = field.owner().resolve(creation.type()).name();
      List<Op> constants =
          creation.arguments().stream().flatMap(each -> constant(each, field).stream()).toList();
      if (LibraryTypes.isAtomic(type) && constants.size() == creation.arguments().size()) {
        return Optional.of(creation(field, type, constants));
      }
      return LibraryTypes.isCollection(type) && !isFilled(creation)
          ? Optional.of(creation(field, type, List.of()))
          : Optional.empty();
    } else if (value instanceof Expression.Call call) {
      boolean empty =
          MAKES_EMPTY.matcher(call.name()).matches()
              && call.arguments().stream().allMatch(each -> value(each, field).isPresent());
      return empty ? empty(field) : Optional.empty();
    }
    return constant(value, field);
  }

  /** A capacity is a literal or a name, where elements come from a call. */
  private static boolean isFilled(Expression.Creation creation) {
    return creation.body().filter(body -> !body.initialisers().isEmpty()).isPresent()
        || (!creation.type().simpleName().contains("Queue")
            && creation.arguments().stream().anyMatch(Expression.Call.class::isInstance));
  }

  private Optional<Op> constant(Expression value, FieldSymbol field) {
    boolean simple =
        value instanceof Expression.Literal
            || value instanceof Expression.Name
            || value instanceof Expression.Select
            || (value instanceof Expression.Unary sign
                && sign.operand() instanceof Expression.Literal);
    Op lowered =
        simple ? session.expressions.lower(value, Scope.of(field.owner(), List.of())) : null;
    return Optional.ofNullable(lowered instanceof Op.Field other ? other.known() : lowered)
        .filter(Op.Constant.class::isInstance);
  }

  private static Op creation(FieldSymbol field, String type, List<Op> arguments) {
    return OpTrees.call(field.declaration().site(), type, Method.CONSTRUCTOR, null, arguments);
  }
}
