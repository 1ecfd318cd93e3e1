package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Changes the value of a setting where it is written. */
record ValueEdits(ParsedFiles files, Bystanders bystanders) {

  private static final Pattern CONVERSION = Pattern.compile("valueOf|toString|parse|\\+");

  private static final Pattern SOLE_PLACEHOLDER = Pattern.compile("[\"']?(\\$\\{.*})[\"']?");

  private static final Set<String> VALUE_WORDS =
      Set.of("on", "off", "yes", "no", "none", "zero", "one", "leader");

  Optional<Patch> set(Setting setting, String value) {
    Optional<Value.Known> written = SettingSites.written(setting.value());
    if (written.isEmpty()) {
      return Optional.empty();
    }
    Site origin = written.get().origins().get(0);
    String old = written.get().literal();
    Optional<JavaEntry> entry =
        files
            .java(SettingSites.entry(setting))
            .flatMap(code ->
                JavaEntry.of(setting, code, files.constants())
                    .or(() -> JavaEntry.at(code, origin)));
    if (old.matches("\\d+") && !value.matches("\\d+") && entry.filter(this::converts).isPresent()) {
      boolean inCodeAlone = origin.isInCode() && setting.value() instanceof Value.Known;
      return entry
          .filter(own -> inCodeAlone && (own.value().site().contains(origin) || readsConstant(own)))
          .flatMap(own -> ownLiteral(own, value));
    }
    return origin.isInCode()
        ? inCode(setting, entry, origin, value)
        : inFile(setting, entry, origin, value);
  }

  /** On its way the value may be held as a number, which a word cannot replace. */
  private boolean converts(JavaEntry entry) {
    return files
        .java(entry.site())
        .filter(code -> CONVERSION.matcher(code.text().at(entry.value().site())).find())
        .isPresent();
  }

  /** Edits the property, unless something else reads it too. Then Kafka's key gets the value. */
  private Optional<Patch> inFile(
      Setting setting, Optional<JavaEntry> inCode, Site origin, String value) {
    String old = SettingSites.written(setting.value()).orElseThrow().literal();
    Optional<ConfigText> file = files.config(origin.file());
    Optional<ConfigEntry> entry = file.flatMap(config -> config.entryAt(origin));
    if (entry.isEmpty()) {
      return Optional.empty();
    }
    EditableText text = file.get().text();
    Site site = entry.get().valueSite();
    boolean alias = text.at(site).startsWith("*") && WrittenValue.means(entry.get().value(), old);
    Optional<String> shared =
        bystanders
            .readingAt(entry.get().site())
            .or(() -> new OtherUses(files, bystanders, setting).ofProperty(entry.get(), inCode));
    Optional<Patch> inPlace =
        (alias
                ? Optional.of(new TextEdit(site, value))
                : WrittenValue.replace(text, site, old, value))
            .map(edit -> file.get().patch(entry.get(), edit).withRisk(shared));
    boolean ownKey = entry.get().site().contains(SettingSites.entry(setting));
    return ownKey || inPlace.filter(patch -> patch.risk().isEmpty()).isPresent()
        ? inPlace
        : ownValue(setting, inCode, value)
            .filter(patch -> patch.risk().isEmpty())
            .or(() -> inPlace);
  }

  /** Replaces the placeholder or variable under Kafka's key, if no profile depends on it. */
  private Optional<Patch> ownValue(Setting setting, Optional<JavaEntry> inCode, String value) {
    Site site = SettingSites.entry(setting);
    boolean varies =
        bystanders
            .settingsAt(site, setting.key())
            .map(Setting::value)
            .anyMatch(
                it -> !it.sameMeaning(setting.value()) && !it.text().equals(Optional.of(value)));
    if (varies) {
      return Optional.empty();
    } else if (site.isInCode()) {
      return inCode
          .filter(any -> setting.value() instanceof Value.Known)
          .flatMap(entry -> ownLiteral(entry, value));
    }
    // A variable of the environment still overrides it afterwards.
    String text =
        setting.value() instanceof Value.External external
            ? "${%s:%s}".formatted(external.name(), value)
            : value;
    return files
        .config(site.file())
        .flatMap(file -> file.entryAt(site).flatMap(entry -> replacePlaceholder(file, entry, text)))
        .map(patch -> patch.withRisk(bystanders.readingAt(site)));
  }

  private static Optional<Patch> replacePlaceholder(
      ConfigText file, ConfigEntry entry, String text) {
    Matcher sole = SOLE_PLACEHOLDER.matcher(file.text().at(entry.valueSite()));
    int start = file.text().start(entry.valueSite());
    return sole.matches()
        ? Optional.of(
            file.patch(
                entry, file.text().replace(start + sole.start(1), start + sole.end(1), text)))
        : Optional.empty();
  }

  /**
   * Edits the literal, unless it belongs to a constant that serves other purposes too. Then the
   * entry gets a literal of its own.
   */
  private Optional<Patch> inCode(
      Setting setting, Optional<JavaEntry> entry, Site origin, String value) {
    String old = SettingSites.written(setting.value()).orElseThrow().literal();
    Optional<JavaCode> code = files.java(origin);
    if (code.isEmpty()) {
      return Optional.empty();
    }

    Optional<Patch> inPlace =
        literal(code.get(), origin, old, value)
            .map(edit -> Patch.of(edit).withRisk(bystanders.readingAt(origin)));
    if (!(setting.value() instanceof Value.Known)) {
      OtherUses others = new OtherUses(files, bystanders, setting);
      return inPlace.map(patch -> patch.withRisk(others.ofLiteral(code.get(), origin, entry)));
    }
    Optional<Variable> holder =
        code.get()
            .variables()
            .filter(it -> it.initialiser().filter(init -> init.site().contains(origin)).isPresent())
            .filter(
                it -> entry.flatMap(this::operandOf).filter(name -> name.mayName(it)).isPresent())
            .findFirst();
    boolean inEntry = entry.filter(own -> own.value().site().contains(origin)).isPresent();
    if (inEntry || holder.isPresent() || entry.filter(ValueEdits::readsConstant).isPresent()) {
      boolean exclusive =
          inEntry
              || holder
                  .filter(it ->
                      !isNamedAfter(it, old)
                          && canHold(it, value)
                          && files.isUsedOnce(it, code.get()))
                  .isPresent();
      return inPlace.filter(any -> exclusive).or(() -> ownLiteral(entry.orElseThrow(), value));
    }
    boolean direct =
        code.get().at(origin, Expression.class).isEmpty()
            || entry.filter(own -> isSoleUseOfArgument(own, code.get(), origin)).isPresent();
    return inPlace.map(
        patch -> patch.riskyIf(!direct, "The value is passed on, and other code may use it too."));
  }

  /** Replaces a literal or a library's constant by one of the same type. */
  private static Optional<TextEdit> literal(JavaCode code, Site site, String old, String value) {
    EditableText text = code.text();
    String written = text.at(site);
    if (written.matches("\"[^\"]*\"|'[^']*'\\s*=\\s*'[^']*'")) {
      return WrittenValue.replace(text, site, old, value);
    } else if (written.equals(old)) {
      boolean sameType =
          Stream.of("true|false", "\\d+").anyMatch(it -> old.matches(it) && value.matches(it));
      String literal =
          value.equals(Integer.toString(Integer.MAX_VALUE)) ? "Integer.MAX_VALUE" : value;
      return sameType ? Optional.of(new TextEdit(site, literal)) : Optional.empty();
    }
    String constant = "." + old.toUpperCase(Locale.ROOT);
    int end = text.end(site);
    return written.matches("[\\w.]+") && written.endsWith(constant) && !old.equalsIgnoreCase(value)
        ? Optional.of(text.replace(end - old.length(), end, value.toUpperCase(Locale.ROOT)))
        : Optional.empty();
  }

  /** Every client takes a string. A helper that puts any key has to stay as it is. */
  private Optional<Patch> ownLiteral(JavaEntry entry, String value) {
    Patch patch =
        Patch.of(new TextEdit(entry.value().site(), '"' + value + '"'))
            .withRisk(bystanders.readingAt(entry.site()));
    return files
        .java(entry.site())
        .filter(
            code -> entry.hasConstantKey() && !(entry.value() instanceof Expression.Conditional))
        .map(code -> new JavaImports(code).withoutUnused(patch));
  }

  /** A constant such as {@code UNCOMMITTED} or {@code ACKS_ONE} would lie with another value. */
  private static boolean isNamedAfter(Variable variable, String value) {
    String name = variable.name().toLowerCase(Locale.ROOT);
    String lastWord = name.substring(name.lastIndexOf('_') + 1);
    return VALUE_WORDS.contains(lastWord) || value.toLowerCase(Locale.ROOT).endsWith(lastWord);
  }

  private static boolean canHold(Variable variable, String value) {
    return !value.equals(Integer.toString(Integer.MAX_VALUE))
        || !variable.type().simpleName().matches("(?i)short|byte");
  }

  private static boolean readsConstant(JavaEntry entry) {
    return soleName(entry.value()).lastName().filter(JavaEntry::isConstantName).isPresent();
  }

  /** Returns the name in {@code NAME}, {@code Type.NAME} or {@code String.valueOf(NAME)}. */
  private static Expression soleName(Expression value) {
    return value instanceof Expression.Call call
            && call.arguments().size() == 1
            && (call.name().equals("valueOf") || call.name().equals("toString"))
        ? call.arguments().get(0)
        : value;
  }

  private Optional<TypedExpression> operandOf(JavaEntry entry) {
    return files.java(entry.site()).map(code -> code.typed(soleName(entry.value())));
  }

  /** Returns whether the literal is an argument that the called method only puts into the map. */
  private boolean isSoleUseOfArgument(JavaEntry entry, JavaCode caller, Site literal) {
    Optional<Site> method =
        operandOf(entry)
            .flatMap(TypedExpression::local)
            .filter(local -> local.uses().count() == 1)
            .flatMap(LocalSymbol::parameterOf)
            .map(it -> it.declaration().site());
    return caller.around(literal, Expression.Call.class).stream()
        .flatMap(call -> caller.typed(call).callees().stream())
        .anyMatch(callee -> method.equals(Optional.of(callee.declaration().site())));
  }
}
