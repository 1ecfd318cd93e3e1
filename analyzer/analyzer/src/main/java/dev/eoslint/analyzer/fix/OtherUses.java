package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what else gets the value of a setting, from a property or variable on its way to Kafka. */
record OtherUses(ParsedFiles files, Bystanders bystanders, Setting setting) {

  /** Returns the risk of changing {@code written}, if more than this key of clients reads it. */
  Optional<String> ofProperty(ConfigEntry written, Optional<JavaEntry> entry) {
    PropertyUses uses = files.propertyUses();
    String file = written.site().file();
    boolean ownKey = written.site().contains(SettingSites.entry(setting));
    // Such a getter is of the class that is bound, and its calls tell who reads the property.
    boolean byGetter = entry.flatMap(OtherUses::getter).isPresent();
    Stream<Site> lines =
        ownKey
            ? uses.placeholders(written.key(), file)
            : names(written)
                .flatMap(name ->
                    Stream.of(
                        uses.placeholders(name, SettingSites.entry(setting).file()),
                        uses.placeholders(name, file),
                        uses.lookups(name),
                        byGetter ? Stream.<Site>empty() : uses.bindings(name)))
                .flatMap(some -> some);
    return lines
        .filter(line -> bystanders.settingsAt(entryAround(line), setting.key()).findAny().isEmpty())
        .findFirst()
        .or(() -> entry.flatMap(this::otherUse))
        .map(OtherUses::risk);
  }

  /** Returns the risk of changing the literal at {@code origin}, which {@code entry} gets. */
  Optional<String> ofLiteral(JavaCode code, Site origin, Optional<JavaEntry> entry) {
    return entry
        .filter(own -> !own.value().site().contains(origin))
        .flatMap(this::otherUse)
        .map(OtherUses::risk)
        .or(() ->
            code.variables()
                .filter(it -> it.initialiser().map(Expression::site).equals(Optional.of(origin)))
                .filter(it -> !files.isUsedOnce(it, code))
                .findFirst()
                .map(it -> "Other code may use %s too.".formatted(it.name())));
  }

  private static String risk(Site use) {
    return "The change also reaches %s:%s.".formatted(use.file(), use.startLine());
  }

  /** Returns the names of all properties on the way from {@code written} to the client. */
  private Stream<String> names(ConfigEntry written) {
    Stream<String> inPlaceholders =
        SettingSites.all(setting)
            .flatMap(site -> files.text(site.file()).map(text -> text.at(site)).stream())
            .flatMap(text -> PropertyUses.PLACEHOLDER.matcher(text).results())
            .map(name -> name.group(1));
    return Stream.concat(Stream.of(written.key()), inPlaceholders).distinct();
  }

  /** A value can start on a later line than its key. */
  private Site entryAround(Site line) {
    return SettingSites.all(setting)
        .filter(origin -> origin.file().equals(line.file()))
        .filter(it -> it.startLine() < line.startLine() && line.startLine() <= it.endLine())
        .findFirst()
        .orElse(line);
  }

  /** Returns a use of the variable or getter in {@code entry} that is not for the same key. */
  private Optional<Site> otherUse(JavaEntry entry) {
    JavaCode code = files.java(entry.site()).orElseThrow();
    VariableSymbol variable =
        code.typed(unconverted(entry.value()))
            .variable()
            .filter(it -> code.whole().contains(it.declaration().site()))
            .orElse(null);
    if (variable == null) {
      return getter(entry).flatMap(this::otherCall);
    }
    // The parameter in "this.name = name" holds the value too.
    return Stream.concat(
            Stream.of(variable),
            StepBack.toValues(variable).stream()
                .flatMap(value -> value.local().stream())
                .filter(any -> !(variable instanceof LocalSymbol)))
        .flatMap(holder -> code.uses(holder.declaration()))
        .filter(use -> !isStored(code, use, variable) && !isForKey(code, use))
        .map(Expression::site)
        .findFirst()
        .or(() ->
            variable instanceof LocalSymbol
                ? Optional.empty()
                : otherCall(BeanProperties.getterOf(variable.declaration().name())));
  }

  private Optional<Site> otherCall(String getter) {
    return files
        .javaContaining(getter)
        .flatMap(code ->
            code.all(Expression.Call.class)
                .filter(call -> call.name().equals(getter) && call.arguments().isEmpty())
                .filter(call -> !isForKey(code, call)))
        .map(Expression::site)
        .findFirst();
  }

  private boolean isForKey(JavaCode code, Expression use) {
    return JavaEntry.at(code, use.site()).stream()
        .flatMap(entry -> Stream.of(entry.site(), entry.call().site()))
        .anyMatch(site -> bystanders.settingsAt(site, setting.key()).findAny().isPresent());
  }

  /** Returns whether {@code use} is a side of {@code this.name = name}. */
  private static boolean isStored(JavaCode code, Expression use, VariableSymbol variable) {
    return code.around(use.site(), Expression.Assignment.class)
        .filter(it -> code.typed(it.target()).mayName(variable.declaration()))
        .isPresent();
  }

  private static Optional<String> getter(JavaEntry entry) {
    return unconverted(entry.value()) instanceof Expression.Call call && call.arguments().isEmpty()
        ? Optional.of(call.name())
        : Optional.empty();
  }

  private static Expression unconverted(Expression value) {
    if (value instanceof Expression.Call call && call.name().matches("valueOf|toString|parse.*")) {
      List<Expression> operands =
          call.arguments().isEmpty() ? call.scope().stream().toList() : call.arguments();
      return operands.size() == 1 ? unconverted(operands.get(0)) : value;
    }
    return value;
  }
}
