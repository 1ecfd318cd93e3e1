package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Change;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds an entry to a map in Java code, in the style of an entry that is there. */
record JavaInsertion(
    ParsedFiles files,
    JavaCode code,
    EditableText text,
    Bystanders bystanders,
    Change.AddSetting change) {

  /** {@code Map.of} has no overload for more. */
  private static final int MOST_PAIRS = 10;

  private static final Pattern KAFKA_OWNER =
      Pattern.compile("org\\.apache\\.kafka\\..*Configs?(?:\\.\\w+)?");

  /** Adds the entry after that of {@code setting}. */
  Optional<Patch> beside(Setting setting) {
    return JavaEntry.of(setting, code, files.constants())
        .filter(JavaEntry::hasConstantKey)
        .flatMap(entry -> {
          Key key = key(entry);
          return after(entry, key.text() + ", \"" + change.value() + '"')
              .map(patch -> patch.with(key.imports()));
        });
  }

  private Optional<Patch> after(JavaEntry entry, String arguments) {
    Expression.Call call = entry.call();
    String callee = call.scope().map(scope -> text.at(scope.site()) + ".").orElse("") + call.name();
    return switch (call.name()) {
      case "put", "setProperty" ->
          statement(call, callee + "(" + arguments + ");").or(() -> link(call, arguments));
      case "consumerProperty", "producerProperty" -> link(call, arguments);
      case "of" ->
          Optional.of(call)
              .filter(pairs -> pairs.arguments().size() < 2 * MOST_PAIRS)
              .map(pairs -> lastArgument(pairs, 2, arguments));
      case "entry" ->
          code.all(Expression.Call.class)
              .filter(outer -> outer.name().equals("ofEntries") && outer.arguments().contains(call))
              .findFirst()
              .map(outer -> lastArgument(outer, 1, callee + "(" + arguments + ")"));
      default -> Optional.empty();
    };
  }

  /**
   * Continues the chain of a builder, which a call is a link of if another is made on its result.
   */
  private Optional<Patch> link(Expression.Call call, String arguments) {
    int end = text.end(call.site());
    int lastArgument = text.start(call.arguments().get(1).site());
    String gap =
        text.source().line(text.source().lineOf(lastArgument)).strip().startsWith(".")
            ? text.lineBreakAt(end) + text.indentAt(lastArgument)
            : "";
    return code.all(Expression.Call.class)
        .filter(next -> next.scope().filter(scope -> scope.site().equals(call.site())).isPresent())
        .findFirst()
        .map(next ->
            Patch.of(text.insert(end, gap + "." + call.name() + "(" + arguments + ")"))
                .withRisk(bystanders.readingAt(call.site())));
  }

  private Patch lastArgument(Expression.Call call, int argumentsPerEntry, String added) {
    List<Expression> arguments = call.arguments();
    int lastEntry = text.start(arguments.get(arguments.size() - argumentsPerEntry).site());
    String gap =
        text.startsLine(lastEntry) ? text.lineBreakAt(lastEntry) + text.indentAt(lastEntry) : " ";
    Site last = arguments.get(arguments.size() - 1).site();
    // The site of an expression leaves out its parentheses.
    int end = text.end(last);
    for (int at = end; at < text.end(call.site()) - 1 && text.content().charAt(at) == ')'; at++) {
      end = at + 1;
    }
    return Patch.of(text.insert(end, "," + gap + added))
        .withRisk(bystanders.readingAt(call.site()));
  }

  private Optional<Patch> statement(Expression.Call call, String added) {
    Optional<String> map = receiver(call);
    if (map.isEmpty()) {
      return Optional.empty();
    }
    for (Statement.Block block : code.statements(Statement.Block.class).toList()) {
      for (Statement statement : block.statements()) {
        if (statement instanceof Statement.ExpressionStatement put
            && put.expression().site().equals(call.site())
            && alwaysRuns(block, call)) {
          return Optional.of(Patch.of(after(put.site(), added)).withRisk(riskOf(call, map.get())));
        }
      }
    }
    return Optional.empty();
  }

  private TextEdit after(Site statement, String added) {
    int end = text.end(statement);
    String rest = text.restOfLine(end).strip();
    return text.startsLine(text.start(statement)) && (rest.isEmpty() || rest.startsWith("//"))
        ? text.insertLinesAfter(end, List.of(text.indentAt(text.start(statement)) + added))
        : text.insert(end, " " + added);
  }

  /** Returns the variable that a call is made on; the empty name in an initializer of the map. */
  private static Optional<String> receiver(Expression.Call call) {
    return call.scope().isEmpty() ? Optional.of("") : call.scope().get().lastName();
  }

  /** The model does not call a key conditional that every branch sets. */
  private boolean alwaysRuns(Statement.Block block, Expression.Call put) {
    Optional<Site> declared =
        code.typed(put)
            .receiver()
            .flatMap(TypedExpression::local)
            .map(map -> map.declaration().site());
    return Stream.of(
            code.statements(Statement.If.class).map(Statement::site),
            code.statements(Statement.Loop.class).map(Statement::site),
            code.statements(Statement.Try.class)
                .flatMap(attempt -> attempt.handlers().stream())
                .map(Statement.Catch::site),
            code.all(Expression.Switch.class).map(Expression::site))
        .flatMap(Function.identity())
        .filter(branching -> branching.contains(block.site()))
        .allMatch(branching -> declared.filter(branching::contains).isPresent());
  }

  /** Another client may get the same map after the neighboring key was overwritten. */
  private Optional<String> riskOf(Expression.Call put, String map) {
    Site scope = code.methodAround(put.site()).map(Method::site).orElseGet(code::whole);
    Set<Site> puts =
        code.all(Expression.Call.class)
            .filter(call -> scope.contains(call.site()) && receiver(call).equals(Optional.of(map)))
            .filter(call -> !JavaEntry.in(call).isEmpty())
            .map(Expression::site)
            .collect(Collectors.toSet());
    return bystanders.reading(put.site().file(), puts::contains);
  }

  /** How the key is written, and the imports that this takes. */
  private record Key(String text, List<TextEdit> imports) {}

  /** Uses Kafka's constant where the neighbor uses one, so that it is on the class path. */
  private Key key(JavaEntry neighbor) {
    Key literal = new Key('"' + change.key() + '"', List.of());
    Optional<String> constant =
        files.constants().qualifiedNameOf(change.config().role(), change.key());
    if (constant.isEmpty() || !isKafkaConstant(neighbor.key())) {
      return literal;
    }
    String owner = constant.get().substring(0, constant.get().lastIndexOf('.'));
    String ownerName = Words.afterLastDot(owner);
    String field = constant.get().substring(owner.length() + 1);
    if (text.at(neighbor.key().site()).startsWith("org.apache.kafka.")) {
      return new Key(constant.get(), List.of());
    }
    boolean isStatic = neighbor.key() instanceof Expression.Name;
    String needed = isStatic ? constant.get() : owner;
    String written = isStatic ? field : ownerName + "." + field;
    JavaImports imports = new JavaImports(code);
    boolean byName = code.imports().stream().anyMatch(each -> each.name().equals(needed));
    if (imports.clashesWith(needed) || (!byName && !isStatic && files.declaresType(ownerName))) {
      return literal;
    }
    return imports.has(needed)
        ? new Key(written, List.of())
        : imports.add(needed, isStatic).map(it -> new Key(written, List.of(it))).orElse(literal);
  }

  private boolean isKafkaConstant(Expression key) {
    String written = text.at(key.site());
    String first = written.contains(".") ? written.substring(0, written.indexOf('.')) : written;
    return KAFKA_OWNER.matcher(written).matches()
        || (written.endsWith("_CONFIG")
            && code.imports().stream()
                .filter(each -> each.name().startsWith("org.apache.kafka."))
                .anyMatch(each -> each.onDemand() || each.endsIn(first)));
  }
}
