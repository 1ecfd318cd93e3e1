package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the keys that code states once more in a way that is not followed: in a loop over variable
 * arguments, in a text such as {@code "key=value"}, or with a builder's {@code autoCommit(false)}.
 * A map of defaults then does not show what the client gets.
 *
 * @param run the methods that have run
 */
record Restatements(Set<MethodSymbol> run) {
  /** The keys of the four checks, and a part of the names of their constants and setters. */
  private static final Map<String, List<String>> NAMES =
      Map.of(
          "enable.auto.commit", List.of("autocommit"),
          "isolation.level", List.of("isolationlevel", "readcommitted"),
          "transactional.id", List.of("transactionalid"));

  /** Makes the defaults of {@code client} unknown that code may have replaced. */
  void applyTo(ClientFact client, List<Setting> known) {
    client.configure(
        client.configs().stream()
            .map(config ->
                applyTo(
                    config,
                    known,
                    key ->
                        !config.complete()
                            && config.lastSetting(key).filter(this::isOutsideMethods).isPresent()))
            .toList());
    List<Setting> ids = client.settings(UnusedSettings.TRANSACTIONAL_ID).toList();
    // The prefix of a Spring factory may have been set apart from its map.
    if (!known.containsAll(ids)
        && client.identities().stream().noneMatch(TransactionalIdentity::prefix)) {
      client.replaceIdentities(List.of());
      ids.forEach(client::addIdentity);
    }
  }

  /**
   * Returns {@code config} with an unknown value for each such key.
   *
   * @param known the settings that are accounted for, of this and of other clients
   * @param isOpen whether the value of a key can have been replaced unseen
   */
  ClientConfig applyTo(ClientConfig config, List<Setting> known, Predicate<String> isOpen) {
    return config.withSettings(
        NAMES.keySet().stream()
            .sorted()
            .filter(key ->
                key.equals(UnusedSettings.TRANSACTIONAL_ID)
                    == (config.role() == ClientRole.PRODUCER))
            .filter(isOpen)
            .flatMap(key ->
                placeOf(key, known)
                    .map(site -> new Setting(key, Value.unknown(site), site, key, false))
                    .stream())
            .toList());
  }

  /**
   * Returns whether only fields and static blocks make {@code setting}, as they do for defaults.
   */
  private boolean isOutsideMethods(Setting setting) {
    return setting.site().isInCode()
        && run.stream()
            .noneMatch(method -> placesOf(setting).anyMatch(method.declaration().site()::contains));
  }

  /** Returns a call that states {@code key}, and that none of {@code known} accounts for. */
  Optional<Site> placeOf(String key, List<Setting> known) {
    return run.stream()
        .filter(method -> Site.libraryOf(method.owner().file().path()).isEmpty())
        .flatMap(method ->
            method
                .find(Expression.Call.class)
                .filter(call -> states(key, call, method.owner()))
                .filter(call ->
                    known.stream()
                        .filter(setting -> setting.key().equals(key))
                        .noneMatch(setting -> makes(call, method.owner(), setting))))
        .map(Expression::site)
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns whether code states {@code key} with a builder's method, and so without the key itself.
   */
  boolean hasBuilderStepFor(String key) {
    return run.stream()
        .filter(method -> Site.libraryOf(method.owner().file().path()).isEmpty())
        .flatMap(method -> method.find(Expression.Call.class))
        .anyMatch(call -> isStepOfBuilder(key, call));
  }

  private static boolean states(String key, Expression.Call call, TypeSymbol in) {
    return Stream.of("get", "contains", "remove").noneMatch(call.name()::startsWith)
        && !Reporting.isReport(call.name())
        && (isStepOfBuilder(key, call)
            || call.arguments().stream().anyMatch(argument -> spells(key, argument, in)));
  }

  /** Only a chain of calls counts, since JDBC has {@code connection.setAutoCommit(false)} too. */
  private static boolean isStepOfBuilder(String key, Expression.Call call) {
    return isNamedFor(key, call.name())
        && !call.name().equals("setAutoCommit")
        && call.scope()
            .filter(
                scope -> scope instanceof Expression.Call || scope instanceof Expression.Creation)
            .isPresent();
  }

  /**
   * The setting of {@code entry(Keys.ID, Values.ID)} has no other place than the declaration of its
   * value.
   */
  private static boolean makes(Expression.Call call, TypeSymbol in, Setting setting) {
    Optional<String> declared =
        setting.value().text().filter(any -> setting.value().origins().contains(setting.site()));
    return setting.site().contains(call.site())
        || placesOf(setting).anyMatch(call.site()::contains)
        || (declared.isPresent()
            && call.arguments().stream()
                .filter(argument -> argument.lastName().isPresent())
                .anyMatch(constant -> ConstantTexts.of(constant, in).equals(declared)));
  }

  private static Stream<Site> placesOf(Setting setting) {
    return Stream.concat(Stream.of(setting.site()), setting.value().origins().stream());
  }

  private static boolean spells(String key, Expression argument, TypeSymbol in) {
    return ConstantTexts.of(argument, in)
            .filter(text -> text.equals(key) || text.startsWith(key + "="))
            .isPresent()
        || argument
            .lastName()
            .filter(name ->
                name.endsWith("_CONFIG") && isNamedFor(key, name) && !name.contains("INTERVAL"))
            .isPresent();
  }

  private static boolean isNamedFor(String key, String name) {
    String plain = Words.relaxed(name);
    return NAMES.getOrDefault(key, List.of()).stream().anyMatch(plain::contains);
  }
}
