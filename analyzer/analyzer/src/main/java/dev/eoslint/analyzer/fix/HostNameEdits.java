package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Change;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Appends the host name to a transactional id where it is set, and never to a value with other
 * readers. No edit repeats the id itself. The host name always has a default, since tests and local
 * runs often have no {@code HOSTNAME}.
 */
record HostNameEdits(ParsedFiles files, Bystanders bystanders) {
  private static final String KEY = "transactional.id";
  private static final String UUID = "java.util.UUID";

  /** Finds the keys and setters of ids, in each spelling. */
  private static final Pattern OF_ID = Pattern.compile("(?i)transaction|tx");

  /** The text on each side of the host name, or all of the text if the id needs no host name. */
  private record Suffix(String before, boolean host, String after) {
    static Suffix of(Change.AppendHostName change) {
      Value id = change.identity().value();
      String separator = id.textByDefault().orElseGet(id::display).matches(".*[-._]") ? "" : "-";
      // Without the final separator, producer 10 of pod 1 and producer 0 of pod 11 would collide.
      String end = change.identity().prefix() ? "-" : "";
      return id.hasPart(Value.PerInstance.class)
          ? new Suffix(separator + change.label() + end, false, "")
          : new Suffix(
              separator + (change.service().isEmpty() ? "" : change.service() + "-"),
              true,
              (change.label().isEmpty() ? "" : "-" + change.label()) + end);
    }

    String with(String placeholder) {
      return before + (host ? placeholder : "") + after;
    }
  }

  Optional<Patch> append(Change.AppendHostName change) {
    TransactionalIdentity identity = change.identity();
    Suffix suffix = Suffix.of(change);
    Optional<Patch> assigned =
        files
            .java(identity.assignment())
            .flatMap(code ->
                assignedId(code, identity.assignment())
                    .map(value -> appendTo(value, code, suffix)));
    if (assigned.isPresent() || bystanders.feedsOtherKey(identity.site(), KEY)) {
      return assigned;
    }
    return byPlaceholder(change, suffix.with(change.placeholder()))
        .map(Patch::of)
        .or(() ->
            files.java(identity.site()).flatMap(code -> inConstant(code, identity.site(), suffix)));
  }

  private static Optional<Expression> assignedId(JavaCode code, Site site) {
    return JavaEntry.at(code, site)
        .filter(JavaEntry::hasConstantKey)
        .or(() ->
            code.at(site, Expression.Call.class).stream()
                .flatMap(call -> JavaEntry.in(call).stream())
                .filter(entry ->
                    code.text().at(entry.key().site()).matches("(?is).*transactional.id.*"))
                .findFirst())
        .map(JavaEntry::value)
        .or(() -> argumentOfSetter(code, site));
  }

  /** The field is no compile-time constant afterwards, which another use may need. */
  private Optional<Patch> inConstant(JavaCode code, Site site, Suffix suffix) {
    return code.variables()
        .filter(variable -> variable.site().equals(site) && files.isUsedOnce(variable, code))
        .flatMap(variable -> variable.initialiser().stream())
        .findFirst()
        .map(id -> appendTo(id, code, suffix));
  }

  private Patch appendTo(Expression id, JavaCode code, Suffix suffix) {
    if (!suffix.host()) {
      return appendTo(id, code, suffix, "");
    }
    JavaImports imports = new JavaImports(code);
    boolean nameIsFree = !imports.clashesWith(UUID) && !files.declaresType("UUID");
    List<TextEdit> added =
        nameIsFree && !imports.has(UUID) ? imports.add(UUID, false).stream().toList() : List.of();
    String type = nameIsFree && (imports.has(UUID) || !added.isEmpty()) ? "UUID" : UUID;
    String host =
        " + System.getenv().getOrDefault(\"HOSTNAME\", %s.randomUUID().toString())".formatted(type);
    return appendTo(id, code, suffix, host).with(added);
  }

  private static Patch appendTo(Expression id, JavaCode code, Suffix suffix, String host) {
    String rest = host + plus(suffix.after());
    int end = code.text().end(id.site());
    return code.text().at(id.site()).matches("\"[^\"]*\"")
        ? Patch.of(code.text().replace(end - 1, end, suffix.before() + '"' + rest))
        : Patch.of(code.append(id, plus(suffix.before()) + rest));
  }

  private static String plus(String text) {
    return text.isEmpty() ? "" : " + \"" + text + '"';
  }

  private static Optional<Expression> argumentOfSetter(JavaCode code, Site site) {
    return code.around(site, Expression.Call.class)
        .filter(call -> OF_ID.matcher(call.name()).find() && call.arguments().size() == 1)
        .map(call -> call.arguments().get(0));
  }

  /** Kafka resolves no placeholder, and a deployment file resolves it once for all replicas. */
  private Optional<TextEdit> byPlaceholder(Change.AppendHostName change, String suffix) {
    Site site = change.identity().site();
    if (!change.byFramework()) {
      return Optional.empty();
    } else if (site.isInCode()) {
      return files.java(site).flatMap(code -> inAnnotation(code, site, suffix));
    } else if (!site.file().matches("(?:.*/)?(?:application|bootstrap|microprofile-config)[^/]*")) {
      return Optional.empty();
    }
    return files
        .config(site.file())
        .flatMap(file ->
            file.entryAt(site)
                .filter(entry ->
                    !entry.value().contains("HOSTNAME") && isOnlyAnId(entry, change.identity()))
                .flatMap(entry ->
                    append(file, entry, suffix)
                        .filter(edit -> file.patch(entry, edit).risk().isEmpty())));
  }

  /** A framework reads keys such as {@code spring.application.name} without any placeholder. */
  private boolean isOnlyAnId(ConfigEntry entry, TransactionalIdentity identity) {
    PropertyUses uses = files.propertyUses();
    long readers =
        Stream.concat(
                uses.placeholders(entry.key(), entry.site().file()), uses.lookups(entry.key()))
            .count();
    return OF_ID.matcher(entry.key()).find()
        && readers <= (identity.assignment().isInCode() ? 1 : 0);
  }

  private static Optional<TextEdit> inAnnotation(JavaCode code, Site site, String suffix) {
    return code.around(site, Expression.class).isEmpty()
            && code.text().at(site).matches("\"[^\"$]*\"")
        ? Optional.of(code.text().insert(code.text().end(site) - 1, suffix))
        : Optional.empty();
  }

  private static Optional<TextEdit> append(ConfigText file, ConfigEntry entry, String suffix) {
    EditableText text = file.text();
    int end = text.end(entry.valueSite());
    if (entry.style() == ValueStyle.QUOTED) {
      return text.at(entry.valueSite()).startsWith("*")
          ? Optional.empty()
          : Optional.of(text.insert(end - 1, suffix));
    }
    // Between YAML's own braces, those of a placeholder would need quotes.
    boolean onOwnLine = text.startsLine(text.start(entry.keySite()));
    String rest = text.restOfLine(end).strip();
    return entry.style() == ValueStyle.PLAIN
            && !text.at(entry.valueSite()).startsWith("*")
            && onOwnLine
            && (rest.isEmpty() || rest.startsWith("#"))
        ? Optional.of(text.insert(end, suffix))
        : Optional.empty();
  }
}
