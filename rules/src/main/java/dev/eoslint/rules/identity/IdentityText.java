package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import java.util.List;
import java.util.stream.Collectors;

/** The wording that the rules on transactional ids share. */
final class IdentityText {

  /** A longer name of a variable would crowd the message. */
  private static final int LONGEST_NAME = 32;

  private static final String COMPOSE_FILE = "(?:docker-)?compose\\b.*\\.ya?ml";

  private IdentityText() {}

  /** Returns the subject of a message: {@code "Transactional id 'orders'"}. */
  static String subject(TransactionalIdentity identity) {
    return subject(identity, identity.value().display());
  }

  /** Returns the subject with the defaults in place of the variables, if they apply. */
  static String subject(Identities.Identified identified) {
    return subject(identified.identity(), shown(identified));
  }

  private static String subject(TransactionalIdentity identity, String id) {
    return "%s '%s'"
        .formatted(identity.prefix() ? "Transaction id prefix" : "Transactional id", id);
  }

  /** Returns the id with the defaults in place of the variables, if they apply. */
  static String shown(Identities.Identified identified) {
    return identified.byDefaults().orElseGet(() -> display(identified.identity().value()));
  }

  /** Names the parts that are common to all instances: {@code "orders-<counter>"}. */
  private static String display(Value value) {
    if (value instanceof Value.Composite composite) {
      return composite.parts().stream()
          .map(part -> part instanceof Value.OneOf ? "(" + part.display() + ")" : display(part))
          .collect(Collectors.joining());
    }
    return value instanceof Value.Unknown unknown
        ? unknown.common().map(part -> "<" + part.noun() + ">").orElseGet(value::display)
        : value.display();
  }

  /** Returns the clause that ends a message about a default: {@code " unless TX_ID is set"}. */
  static String unlessSet(Identities.Identified identified) {
    List<String> variables = identified.identity().value().variables();
    if (identified.byDefaults().isEmpty()) {
      return "";
    }
    return variables.size() == 1 && variables.get(0).length() <= LONGEST_NAME
        ? " unless %s is set".formatted(variables.get(0))
        : " by default";
  }

  /**
   * Returns the sentences that start the explanation of a finding that rests on a default or a
   * version.
   */
  static String assumption(Identities.Identified identified) {
    List<TransactionalIdentity.Assumption> all = identified.identity().assumptions();
    List<String> unset =
        all.stream()
            .filter(each -> each.definition().isEmpty())
            .map(TransactionalIdentity.Assumption::variable)
            .toList();
    StringBuilder text = new StringBuilder();
    if (identified.identity().fencing() == TransactionalIdentity.Fencing.UNKNOWN) {
      text.append("This assumes Spring Kafka 3 or later. ");
    }
    if (!unset.isEmpty()) {
      text.append(
          unset.equals(List.of(Keys.TRANSACTIONAL_ID))
              ? "This assumes that nothing replaces the id on its way to the producer. "
              : "Nothing in the repository sets %s, so the default is assumed. "
                  .formatted(String.join(" or ", unset)));
    }
    all.stream()
        .flatMap(each -> each.definition().stream())
        .findFirst()
        .ifPresent(place ->
            text.append(
                "The only definition, at %s:%s, is assumed to apply. "
                    .formatted(fileName(place), place.startLine())));
    return text.toString();
  }

  private static String fileName(Site place) {
    return Folders.name(place.file());
  }

  /** Returns the fix for a constant id. Only frameworks resolve placeholders in a file. */
  static String perInstanceFix(Identities.Identified identified, Identities identities) {
    TransactionalIdentity identity = identified.identity();
    IdSuffix suffix = IdSuffix.of(identified, identities);
    String head = suffix.head(shown(identified));
    String tail = suffix.tail(identity.prefix());
    String withPlaceholder = head + suffix.placeholder() + tail;
    boolean inFile = SettingFix.Syntax.of(identity.site().file()) != SettingFix.Syntax.JAVA;
    String advice = "Add a part that is unique to each instance";
    Producer producer = identified.producer();
    if (identified.isByDefault()) {
      return SettingFix.set(
              producer, producer.configs().get(0), Keys.TRANSACTIONAL_ID, withPlaceholder)
          .text();
    } else if (identities.isSetForSeveralServices(identified)) {
      return advice + ", and the name of the service, since several services get this id.";
    } else if (identified.isSetElsewhere()) {
      Site place = identity.assignment();
      return "%s, such as %s, where %s:%s sets the id. Leave this value as it is."
          .formatted(advice, IdSuffix.HOST_IN_JAVA, fileName(place), place.startLine());
    } else if (identity.value().hasPart(Value.OneOf.class)
        || identity.value().hasPart(Value.Unknown.class)) {
      return advice + ", such as HOSTNAME with a random default.";
    } else if (identity.prefix()
        && identity.site().file().matches("(?i).*(?:docker|container)file[^/]*")) {
      // A container always has HOSTNAME.
      return advice
          + ": %s${HOSTNAME}%s (in an ENV, write \\${HOSTNAME}, or the build expands it)."
              .formatted(head, tail);
    } else if (identity.prefix() && fileName(identity.site()).matches(COMPOSE_FILE)) {
      return advice
          + ": %s$${HOSTNAME}%s (with a single $, Compose puts in one value for all)."
              .formatted(head, tail);
    } else if (identity.prefix() ? inFile : producer.framework().resolvesPlaceholders()) {
      return advice + ": " + withPlaceholder;
    }
    return "%s%s: \"%s\" + %s%s"
        .formatted(
            advice,
            inFile ? ", in code" : "",
            head,
            IdSuffix.HOST_IN_JAVA,
            tail.isEmpty() ? "" : " + \"" + tail + '"');
  }
}
