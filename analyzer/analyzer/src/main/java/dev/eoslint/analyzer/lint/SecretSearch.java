package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.lint.SecretPlace.Kind;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TopologyOutput;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SecretNames;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Follows the values that a report may quote back to their origins, and finds the parts that came
 * from a secret. A password that merely equals a topic is not one of them.
 */
final class SecretSearch {

  /** Has letters and digits, so that no word of a report equals it by chance. */
  private static final Pattern DISTINCTIVE = Pattern.compile("(?=.*\\d)(?=.*\\p{L})[^\\s$]{8,500}");

  /** The values of auto-commit and the isolation level, which no place makes a secret. */
  private static final Pattern CLOSED_SET =
      Pattern.compile("(?i)true|false|read[_-](?:un)?committed");

  private final SourceTree sources;
  private final Map<String, Map<Integer, List<SecretPlace>>> placesByFile = new HashMap<>();
  private final Map<String, String> namesBySecret = new TreeMap<>();
  private final Set<String> wholes = new HashSet<>();
  private int finds;

  private SecretSearch(SourceTree sources) {
    this.sources = sources;
  }

  static SecretMask of(KafkaApplication application, SourceTree sources) {
    SecretSearch search = new SecretSearch(sources);
    quotable(application).distinct().forEach(search::follow);
    // The model keeps no origins of some texts, such as the names of created topics.
    application.createdTopics().forEach(topic -> search.placesIn(topic.site().file()));
    search.placesByFile.values().stream()
        .flatMap(byLine -> byLine.values().stream())
        .flatMap(List::stream)
        .filter(place -> DISTINCTIVE.matcher(place.text()).matches())
        .forEach(place -> search.add(place.text(), place.name(), place.text()));
    return new SecretMask(search.namesBySecret, search.wholes);
  }

  private static Stream<Value> quotable(KafkaApplication application) {
    Stream<Setting> ofClients =
        application.clients().stream()
            .flatMap(client -> client.configs().stream())
            .flatMap(config ->
                Stream.concat(
                    config.settings().stream(),
                    config.ignored().stream().map(IgnoredSetting::setting)));
    return Stream.of(
            Stream.concat(ofClients, application.brokerSettings().stream())
                .filter(setting -> !SecretNames.isSecret(setting.key()))
                .map(Setting::value),
            application.producers().stream()
                .flatMap(producer -> producer.identities().stream())
                .map(TransactionalIdentity::value),
            application.consumers().stream().flatMap(consumer -> consumer.topics().stream()),
            application.flows().stream().flatMap(flow -> flow.inputs().stream()),
            application.flows().stream()
                .flatMap(it -> it.outputs().stream())
                .map(Flow.Output::topic),
            application.transactions().stream()
                .flatMap(scope -> scope.sends().stream())
                .map(Action.Send::topic),
            application.flows().stream()
                .flatMap(flow -> flow.review().deadBranches().stream())
                .flatMap(branch -> branch.values().stream()),
            application.plainSends().stream().map(Action.Send::topic),
            application.streams().outputs().stream().map(TopologyOutput::topic))
        .flatMap(values -> values);
  }

  private void follow(Value value) {
    Set<String> traced = new HashSet<>();
    for (Value part : parts(value).toList()) {
      if (part instanceof Value.External external) {
        traced.add(Words.joined(external.name()));
      }
      placesOf(part)
          .filter(place -> place.kind() != Kind.READS)
          .forEach(place -> traced.add(Words.joined(place.name())));
    }
    int before = finds;
    follow(value, Optional.empty(), traced);
    // A finding on a default quotes the text that the parts make together.
    value.textByDefault().filter(any -> finds > before).ifPresent(wholes::add);
  }

  /**
   * Adds the secrets in a value.
   *
   * @param around the secret that all of it is the default of
   * @param traced the secrets whose own part of the value is known
   */
  private void follow(Value value, Optional<String> around, Set<String> traced) {
    if (value instanceof Value.Known known) {
      follow(known, around, traced);
    } else if (value instanceof Value.External external) {
      Optional<String> secret =
          Optional.of(external.name())
              .filter(SecretNames::isSecret)
              .or(() -> holders(external).map(SecretPlace::name).findFirst())
              .or(() -> around);
      external.defaultValue().ifPresent(fallback -> follow(fallback, secret, traced));
    } else {
      inner(value).forEach(part -> follow(part, around, traced));
    }
  }

  /** Where a secret cannot be told from the text around it, all of the text is masked. */
  private void follow(Value.Known value, Optional<String> around, Set<String> traced) {
    String literal = value.literal().strip();
    around.ifPresent(name -> add(literal, name, literal));
    List<SecretPlace> places = placesOf(value).toList();
    boolean anyFound = false;
    for (SecretPlace place : places) {
      Optional<String> found = partOf(literal, place);
      found.ifPresent(secret -> add(secret, place.name(), literal));
      anyFound |= found.isPresent();
    }
    for (SecretPlace place : places) {
      boolean hidden =
          switch (place.kind()) {
            case HOLDS ->
                !place.text().isEmpty()
                    && partOf(literal, place).isEmpty()
                    && !(anyFound && place.text().matches("\\$\\{[^}]*}"));
            case ASSIGNS -> false;
            case READS -> traced.stream().noneMatch(it -> it.endsWith(Words.joined(place.name())));
          };
      if (hidden) {
        add(literal, place.name(), literal);
      }
    }
  }

  private static Optional<String> partOf(String literal, SecretPlace place) {
    Matcher part =
        Pattern.compile(place.text(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE).matcher(literal);
    return !place.text().isEmpty() && part.find() ? Optional.of(part.group()) : Optional.empty();
  }

  private void add(String secret, String name, String whole) {
    if (secret.chars().anyMatch(Character::isLetterOrDigit)
        && !CLOSED_SET.matcher(secret).matches()) {
      namesBySecret.merge(secret, name, (one, other) -> one.compareTo(other) <= 0 ? one : other);
      wholes.add(whole);
      finds++;
    }
  }

  private Stream<SecretPlace> holders(Value value) {
    return placesOf(value).filter(place -> place.kind() == Kind.HOLDS);
  }

  private Stream<SecretPlace> placesOf(Value value) {
    return value.origins().stream().flatMap(this::placesAt);
  }

  private Stream<SecretPlace> placesAt(Site origin) {
    return placesIn(origin.file()).getOrDefault(origin.endLine(), List.of()).stream()
        .filter(place -> place.isAt(origin));
  }

  private Map<Integer, List<SecretPlace>> placesIn(String path) {
    return placesByFile.computeIfAbsent(path, this::read);
  }

  private Map<Integer, List<SecretPlace>> read(String path) {
    Map<Integer, List<SecretPlace>> byLine = new HashMap<>();
    for (SecretPlace place :
        sources.file(path).map(it -> sources.derived(it, SecretPlace.IN_FILE)).orElse(List.of())) {
      for (int line = place.site().startLine(); line <= place.site().endLine(); line++) {
        byLine.computeIfAbsent(line, unseen -> new ArrayList<>()).add(place);
      }
    }
    return byLine;
  }

  private static Stream<Value> parts(Value value) {
    return Stream.concat(Stream.of(value), inner(value).flatMap(SecretSearch::parts));
  }

  private static Stream<Value> inner(Value value) {
    if (value instanceof Value.Composite composite) {
      return composite.parts().stream();
    } else if (value instanceof Value.External external) {
      return external.defaultValue().stream();
    }
    return value instanceof Value.OneOf choice ? choice.alternatives().stream() : Stream.empty();
  }
}
