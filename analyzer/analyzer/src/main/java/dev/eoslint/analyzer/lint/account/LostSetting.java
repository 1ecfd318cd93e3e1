package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Candidate;
import dev.eoslint.analyzer.model.Candidate.Doubt;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Why the value of a key is not known.
 *
 * @param site the expression or the entry from which on it is unknown
 * @param variables those that it depends on
 */
record LostSetting(Cause cause, Site site, List<String> variables) {
  private static final int LONGEST_QUOTE = 80;

  /** A string other than a key, a file or a variable may be a credential. */
  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

  private static final Pattern NAME =
      Pattern.compile("\"(?:[a-z/-]*+\\.[a-z./-]*+|[A-Z]++_[A-Z_]++)\"");

  enum Cause {
    /** Something that is not known can put the key. */
    UNSEEN_INPUT,
    /** Nothing tells where the other settings of the client come from. */
    UNSEEN_ORIGIN,
    CONDITION,
    VALUE
  }

  /**
   * Returns why {@code key} is unknown. It is not if it has a value under an assumption that a
   * finding would state.
   *
   * @param creation where the client is made
   */
  static Optional<LostSetting> in(ClientConfig config, String key, Site creation) {
    Candidate found = SettingResolver.resolve(config, key, creation, Optional::empty);
    if (found.has(Doubt.UNSEEN_SETTINGS)) {
      return Optional.of(ofInput(config, creation));
    } else if (found.has(Doubt.CONDITION)) {
      return Optional.of(new LostSetting(Cause.CONDITION, found.site(), List.of()));
    }
    return found
        .setting()
        .filter(any -> found.has(Doubt.UNKNOWN_VALUE))
        .map(setting -> ofValue(setting.value(), setting.site()));
  }

  /** Returns what has made {@code config} incomplete, whatever the key. */
  static LostSetting ofInput(ClientConfig config, Site creation) {
    return config
        .unseen()
        .map(input -> new LostSetting(Cause.UNSEEN_INPUT, input.site(), List.of()))
        .orElseGet(
            () -> new LostSetting(Cause.UNSEEN_ORIGIN, config.siteOfMissing(creation), List.of()));
  }

  /** Returns why the value of an id is unknown. */
  static LostSetting ofId(TransactionalIdentity id) {
    return ofValue(id.value(), id.site().isInCode() ? id.assignment() : id.site());
  }

  /** Returns why {@code value}, which is set at {@code site}, is unknown. */
  private static LostSetting ofValue(Value value, Site site) {
    Stream<Value> parts =
        value instanceof Value.Composite composite ? composite.parts().stream() : Stream.of(value);
    return new LostSetting(
        Cause.VALUE,
        parts
            .filter(Value.Unknown.class::isInstance)
            .flatMap(part -> part.innermostOrigin().stream())
            .findFirst()
            .orElse(site),
        value.variables());
  }

  /** Returns a clause that names the expression. */
  String explanation(SourceTree sources) {
    Optional<String> quote = quote(sources);
    return switch (cause) {
      case UNSEEN_INPUT ->
          "it is not known which settings %s gives".formatted(quote.orElse("this code"));
      case UNSEEN_ORIGIN ->
          "not all settings of %s were found".formatted(quote.orElse("the client"));
      case CONDITION -> "%s only holds on some paths".formatted(quote.orElse("this setting"));
      case VALUE ->
          variables.isEmpty()
              ? "the value of %s is not known".formatted(quote.orElse("this setting"))
              : "the value of %s is not known".formatted(String.join(" and ", variables));
    };
  }

  private Optional<String> quote(SourceTree sources) {
    return Optional.of(site.file())
        .filter(any -> site.hasExtension(".java"))
        .flatMap(sources::file)
        .map(sources::text)
        .filter(text -> site.endLine() <= text.lineCount())
        .map(text ->
            text.content()
                .substring(
                    text.offset(site.startLine(), site.startColumn()),
                    text.offset(site.endLine(), site.endColumn())))
        .filter(code -> code.contains("(") && !code.startsWith("@") && !code.contains("\"\"\""))
        .map(code ->
            STRING
                .matcher(code)
                .replaceAll(string -> NAME.matcher(string.group()).matches() ? "$0" : "..."))
        .map(code ->
            code.replaceAll("\\s*\\R\\s*(?=\\.)", "").replaceAll("\\s+", " ").replace("( ", "("))
        .map(code ->
            code.length() <= LONGEST_QUOTE ? code : code.substring(0, LONGEST_QUOTE) + "...")
        .map(code -> "'" + code + "'");
  }
}
