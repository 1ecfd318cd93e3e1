package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.config.ClientFileRoles;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.dialect.evident.WrittenValues;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.environment.VariableSearch;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds all that an application says under one of Kafka's keys, in code and files, without
 * following any flow.
 */
@TextParser
final class Definitions {
  private static final String PREFIX_SETTER = "setTransactionIdPrefix";

  private final ModuleContext module;
  private final VariableSearch search;
  private final Map<String, List<Setting>> known = new HashMap<>();

  /** The puts that only hand on the value of a file, if a file has one. */
  private final Set<Setting> getters = new HashSet<>();

  Definitions(ModuleContext module) {
    this.module = module;
    this.search = new VariableSearch(module.configurations());
  }

  /**
   * Returns them in a fixed order. A mention that cannot be read is a definition with an unknown
   * value.
   */
  List<Setting> of(String key) {
    return known.computeIfAbsent(key, this::collect);
  }

  Stream<Site> constantIdsInCode() {
    return inCode(UnusedSettings.TRANSACTIONAL_ID)
        .filter(id ->
            id.site().isInCode() && id.value().text().filter(text -> !text.isBlank()).isPresent())
        .map(Setting::site);
  }

  private List<Setting> collect(String key) {
    List<Setting> all =
        Stream.concat(inFiles(key), inCode(key))
            .distinct()
            .sorted(Comparator.comparing(Setting::site))
            .toList();
    List<Setting> stated = all.stream().filter(each -> !getters.contains(each)).toList();
    return !stated.isEmpty() && stated.stream().noneMatch(each -> each.site().isInCode())
        ? stated
        : all;
  }

  private Stream<Setting> inFiles(String key) {
    Pattern anySpelling = Pattern.compile("(?i)" + key.replace(".", "[._-]?") + "(?![a-z.])");

    List<Setting> read =
        search
            .entriesEndingIn(key)
            .filter(entry -> !Environments.isDevelopmentFile(entry.site().file()))
            .filter(entry -> !ClientFileRoles.isOfFramework(entry.key()))
            .map(entry -> ofEntry(key, entry))
            .toList();
    return Stream.concat(
        read.stream(),
        search
            .filesWith(key, anySpelling)
            .filter(file ->
                !Environments.isDevelopmentFile(file)
                    && read.stream().noneMatch(each -> each.site().file().equals(file)))
            .map(file -> unknown(key, Site.startOf(file))));
  }

  private Stream<Setting> inCode(String key) {
    // A table of keys can hold a sentence about each.
    return expressionsNaming(key, (code, type) -> inExpression(key, code, type))
        .filter(each ->
            each.value().text().filter(text -> text.strip().split(" ", -1).length > 2).isEmpty());
  }

  /** Reads each expression of the files that have the key, or a constant for it. */
  private <T> Stream<T> expressionsNaming(
      String key, BiFunction<Expression, TypeSymbol, Stream<T>> reader) {
    JavaProject project = module.project();
    List<SourceFile> naming =
        Stream.concat(
                Stream.of(key, constantOf(key)), Stream.of(PREFIX_SETTER).filter(any -> isId(key)))
            .flatMap(word -> project.filesContaining(word).stream())
            .filter(file -> !file.isInLibrary())
            .distinct()
            .toList();
    Stream<SourceFile> usingConstants =
        typesIn(naming.stream())
            .flatMap(type ->
                type.declaration().fields().stream()
                    .filter(field ->
                        field.initialiser().filter(value -> spells(key, value, type)).isPresent())
                    .flatMap(field -> project.filesContaining(field.name()).stream()));
    return typesIn(
            Stream.concat(naming.stream(), usingConstants)
                .filter(file -> !file.isInLibrary())
                .distinct())
        .flatMap(type -> type.find(Expression.class).flatMap(code -> reader.apply(code, type)));
  }

  private Stream<TypeSymbol> typesIn(Stream<SourceFile> files) {
    return files.flatMap(file -> module.project().typesIn(file).stream());
  }

  /** A value follows its key, in {@code put}, {@code Map.of} and a lookup with a default alike. */
  private Stream<Setting> inExpression(String key, Expression code, TypeSymbol in) {
    if (code instanceof Expression.Literal text
        && (text.text().contains(key + "=") || text.text().contains(key + ":"))) {
      return Stream.of(unknown(key, code.site()));
    }
    List<Expression> parts = operandsOf(code);
    if (isId(key) && code.isCallOf(PREFIX_SETTER)) {
      return parts.stream().map(prefix -> valued(key, prefix, code.site(), in));
    }
    return IntStream.range(1, parts.size())
        .filter(index -> spells(key, parts.get(index - 1), in))
        .mapToObj(index -> valued(key, parts.get(index), code.site(), in));
  }

  /**
   * A class that is bound to a file hands on the file's value with {@code getIsolationLevel()}, and
   * defines none.
   */
  private static boolean isGetterOf(String key, Expression value) {
    return value instanceof Expression.Call call
        && call.arguments().isEmpty()
        && BeanProperties.readBy(call.name()).equalsIgnoreCase(key.replace(".", ""));
  }

  private static List<Expression> operandsOf(Expression code) {
    if (code instanceof Expression.Call call) {
      return Reporting.isReport(call.name()) ? List.of() : call.arguments();
    } else if (code instanceof Expression.Creation made) {
      return made.arguments();
    }
    return code instanceof Expression.ArrayCreation array ? array.elements() : List.of();
  }

  /**
   * In {@code put(key, settings.get("relay.commit"))}, the code itself says which property has the
   * value.
   */
  private Setting valued(String key, Expression value, Site site, TypeSymbol in) {
    if (value instanceof Expression.Literal literal && !value.isNull()) {
      return new Setting(
          key, Value.known(literal.text(), value.site()).seenAt(site), site, key, false);
    }
    if (isGetterOf(key, value)) {
      getters.add(unknown(key, site));
    }
    Optional<String> property =
        value instanceof Expression.Call lookup && lookup.name().startsWith("get")
            ? lookup.arguments().stream()
                .findFirst()
                .flatMap(
                    name -> spells(key, name, in) ? Optional.of(key) : ConstantTexts.of(name, in))
            : Optional.empty();
    return property
        .flatMap(name -> search.onlyEntry(name))
        .map(entry -> ofEntry(key, entry))
        .or(() -> written(key, value, site, in))
        .orElseGet(() -> unknown(key, site));
  }

  private Optional<Setting> written(String key, Expression value, Site site, TypeSymbol in) {
    Value traced =
        WrittenValues.of(
            value,
            in,
            (name, lookup) ->
                isPutInCode(name, site) || search.maybeSet(name)
                    ? Value.unknown(lookup)
                    : module.configurations().systemProperty(name, lookup));
    return traced
        .textByDefault()
        .map(any -> new Setting(key, traced.seenAt(site), site, key, false));
  }

  /**
   * A caller in the sources may fill the settings in which the statement at {@code reader} looks a
   * name up.
   */
  private boolean isPutInCode(String name, Site reader) {
    return expressionsNaming(
            name,
            (code, type) -> {
              List<Expression> parts = operandsOf(code);
              boolean writes =
                  !reader.contains(code.site())
                      && !(code instanceof Expression.Call call && call.name().startsWith("get"));
              return IntStream.range(1, parts.size())
                  .filter(index -> writes && spells(name, parts.get(index - 1), type))
                  .boxed();
            })
        .findAny()
        .isPresent();
  }

  private static boolean isId(String key) {
    return key.equals(UnusedSettings.TRANSACTIONAL_ID);
  }

  private static boolean spells(String key, Expression code, TypeSymbol in) {
    return ConstantTexts.of(code, in)
        .map(key::equals)
        .orElseGet(() -> code.lastName().filter(constantOf(key)::equals).isPresent());
  }

  private static String constantOf(String key) {
    return key.toUpperCase(Locale.ROOT).replace('.', '_') + "_CONFIG";
  }

  private static Setting ofEntry(String key, ConfigEntry entry) {
    return new Setting(key, ConfigView.setting(entry).value(), entry.site(), entry.key(), false);
  }

  private static Setting unknown(String key, Site site) {
    return new Setting(key, Value.unknown(site), site, key, false);
  }
}
