package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges an id with a part that {@linkplain Provenance#differs may differ} between instances. That
 * keeps the rules silent, while a pass needs a part that differs on every path.
 */
record UniqueParts(TransactionalIdentity id) {

  /** Returns the item of the id. */
  CheckedItem item(KafkaApplication application) {
    return provenIn(id.value())
        .map(part ->
            Items.IDS.passed(
                id.site(),
                PassGrounds.OfId.UNIQUE_PART,
                "The id differs between instances, since it includes %s.".formatted(part)))
        .orElseGet(() -> doubt(application).withCureSeen(includeOutsidePart()));
  }

  private CheckedItem doubt(KafkaApplication application) {
    return partsOf(id.value())
        .flatMap(part -> doubtOn(part, application).stream())
        .findFirst()
        .orElseGet(() ->
            Items.IDS.notChecked(
                id.site(),
                "The id is one of several values, and not all are seen to differ between instances.",
                UnknownIds.stepFor(id, List.of(), application)));
  }

  /**
   * Returns whether each value of the id has a part that is unique, or comes from outside the
   * repository. A file that was not read and may set that part has an item of its own.
   */
  boolean includeOutsidePart() {
    return isFromOutside(id.value());
  }

  private boolean isFromOutside(Value value) {
    return switch (value) {
      case Value.Composite composite -> composite.parts().stream().anyMatch(this::isFromOutside);
      case Value.OneOf choice -> inProduction(choice).allMatch(this::isFromOutside);
      case Value.External variable ->
          !Value.isUnseenConstant(variable)
              && !Provenance.isCommonProperty(variable)
              && variable.example().isEmpty()
              && variable.defaultValue().map(this::isFromOutside).orElse(true);
      case Value.PerInstance _ -> true;
      case Value.Random random -> !random.coarse();
      case Value.Known _, Value.Unknown _ -> false;
    };
  }

  /** Returns whether Spring Kafka makes it unique, which it does only within listeners. */
  boolean includePartition() {
    return partsOf(id.value())
        .anyMatch(part ->
            part instanceof Value.PerInstance unique
                && unique.evidence().equals(Provenance.PER_PARTITION));
  }

  /** Returns the name of a part that makes {@code value} unique. */
  private Optional<String> provenIn(Value value) {
    if (value instanceof Value.Composite composite) {
      return composite.parts().stream().flatMap(part -> provenIn(part).stream()).findFirst();
    } else if (value instanceof Value.OneOf choice) {
      List<Optional<String>> all = inProduction(choice).map(this::provenIn).toList();
      return all.stream().allMatch(Optional::isPresent)
          ? all.stream().flatMap(Optional::stream).findFirst()
          : Optional.empty();
    } else if (value instanceof Value.External variable) {
      return variable
          .defaultValue()
          .filter(any -> id.keepsDefaultOf(variable.name()))
          .flatMap(this::provenIn);
    } else if (value instanceof Value.PerInstance part && part.guessedFrom().isEmpty()) {
      return Optional.of(part.evidence());
    }
    return value instanceof Value.Random part && !part.coarse()
        ? Optional.of(part.evidence())
        : Optional.empty();
  }

  /**
   * Returns the alternatives without those of files for development, and without the constant that
   * code takes for a missing host name, which is like the default in <code>${HOSTNAME:local}</code>
   * .
   */
  private static Stream<Value> inProduction(Value.OneOf choice) {
    boolean ofHost = choice.alternatives().stream().anyMatch(Value.PerInstance.class::isInstance);
    return choice.alternatives().stream()
        .filter(each ->
            each.innermostOrigin()
                .filter(site -> site.isInCode() ? ofHost : isForDevelopment(site))
                .filter(any -> each.text().isPresent())
                .isEmpty());
  }

  private static boolean isForDevelopment(Site site) {
    return Environments.isDevelopment(Folders.name(site.file()));
  }

  private Optional<CheckedItem> doubtOn(Value part, KafkaApplication application) {
    if (part instanceof Value.PerInstance guess) {
      return guess
          .guessedFrom()
          .map(name ->
              ofVariable(
                  "Only its name suggests that %s differs between instances.".formatted(name),
                  name,
                  application));
    } else if (part instanceof Value.External variable
        && Provenance.differs(variable)
        && !id.keepsDefaultOf(variable.name())) {
      return Optional.of(
          ofVariable(
              "The id is unique only by the default of %s, which a file may replace."
                  .formatted(variable.name()),
              variable.name(),
              application));
    }
    return part instanceof Value.Random random && random.coarse()
        ? Optional.of(
            Items.IDS.notChecked(
                id.site(),
                "Several instances can get the same value from %s.".formatted(random.evidence()),
                UnknownIds.stepFor(id, List.of(), application)))
        : Optional.empty();
  }

  private CheckedItem ofVariable(String reason, String name, KafkaApplication application) {
    return Items.IDS.notChecked(
        id.site(), reason, UnknownIds.stepFor(id, List.of(name), application));
  }

  /** Returns {@code value} and all that is in it, the outer first. */
  private static Stream<Value> partsOf(Value value) {
    Stream<Value> inner = Stream.empty();
    if (value instanceof Value.Composite composite) {
      inner = composite.parts().stream();
    } else if (value instanceof Value.OneOf choice) {
      inner = choice.alternatives().stream();
    } else if (value instanceof Value.External variable) {
      inner = variable.defaultValue().stream();
    }
    return Stream.concat(Stream.of(value), inner.flatMap(UniqueParts::partsOf));
  }
}
