package dev.eoslint.analyzer.infra.helm;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.infra.workload.EntryValues;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Unrolls a {@code range} over values whose body passes on keys and values as they are. */
record RepeatedEntries(HelmTemplate template) {
  private static final Pattern RANGE =
      Pattern.compile(
          "\\{\\{-?\\s*+range\\s++(?:(?:(?<key>\\$\\w++)\\s*+,\\s*+)?(?<value>\\$\\w++)\\s*+:=\\s*+)?(?<name>\\$?\\.[\\w.]*+)\\s*+-?}}");
  private static final Pattern OUTPUT =
      Pattern.compile(
          "\\{\\{-?\\s*+(?:(?:quote|tpl)\\s++)?([$.][\\w.]*+)(?:\\s++\\$)?(?:\\s*+\\|\\s*+(?:s?quote|toString|b64enc)){0,3}\\s*+-?}}");

  /** Returns the entries with each such loop replaced by its output. Other loops stay open. */
  List<ConfigEntry> unrolled(List<ConfigEntry> written) {
    List<ConfigEntry> result = new ArrayList<>();
    for (int start = 0, end; start < written.size(); start = end) {
      Optional<TemplateBlocks.Branch> loop = loopAround(written.get(start));
      end = start + 1;
      while (end < written.size() && loopAround(written.get(end)).equals(loop)) {
        end++;
      }
      List<ConfigEntry> body = written.subList(start, end);
      result.addAll(loop.flatMap(branch -> outputOf(branch, body)).orElse(body));
    }
    return result;
  }

  private Optional<TemplateBlocks.Branch> loopAround(ConfigEntry entry) {
    return template.around(entry.keySite()).stream()
        .filter(branch -> branch.kind() == TemplateBlocks.Kind.OTHER)
        .findFirst();
  }

  private Optional<List<ConfigEntry>> outputOf(TemplateBlocks.Branch loop, List<ConfigEntry> body) {
    SourceText text = template.text();
    int opening = text.content().lastIndexOf("{{", loop.start() - 1);
    Site header = text.site(opening, opening);
    Matcher range = RANGE.matcher(text.content().substring(opening, loop.start()));
    int depth = template.around(header).size() + 1;
    if (!range.matches()
        || template.presence(header) != EntryValues.Presence.PRESENT
        || body.stream().anyMatch(entry -> template.around(entry.keySite()).size() > depth)) {
      return Optional.empty();
    }
    List<ConfigEntry> output = new ArrayList<>();
    for (Map<String, ConfigEntry> scope : scopes(range, header)) {
      int number = output.size();
      for (ConfigEntry entry : body) {
        Optional<ConfigEntry> copy = copy(entry, scope, number);
        if (copy.isEmpty()) {
          return Optional.empty();
        }
        output.add(copy.get());
      }
    }
    return Optional.of(output).filter(all -> !all.isEmpty()).map(List::copyOf);
  }

  /** Returns, for each item of a list or each value of a map, what the body can refer to. */
  private Collection<Map<String, ConfigEntry>> scopes(Matcher range, Site header) {
    Map<String, Map<String, ConfigEntry>> scopes = new LinkedHashMap<>();
    for (ConfigEntry value : template.values().at(template.absolute(range.group("name"), header))) {
      String key = value.key();
      if (!key.isEmpty()) {
        String item = key.startsWith("[") ? key.substring(0, key.indexOf(']') + 1) : key;
        String member = key.substring(item.length());
        Map<String, ConfigEntry> scope = scopes.computeIfAbsent(item, first -> new HashMap<>());
        scope.put(member.isEmpty() ? "." : member, value);
        Optional.ofNullable(range.group("value"))
            .ifPresent(name -> scope.put(name + member, value));
        Optional.ofNullable(range.group("key"))
            .ifPresent(name -> scope.put(name, value.withValue(item.substring(1))));
      }
    }
    return scopes.values();
  }

  /**
   * The body is an item of a list, which gets a position of its own, or an entry with the loop's
   * key.
   */
  private static Optional<ConfigEntry> copy(
      ConfigEntry entry, Map<String, ConfigEntry> scope, int number) {
    String key = entry.key();
    int action = key.indexOf("{{");
    Optional<String> own =
        action < 0
            ? Optional.of(key.lastIndexOf(']'))
                .filter(end -> end >= 0)
                .map(end -> key.substring(0, end) + "_" + number + key.substring(end))
            : valueOf(key.substring(action), scope)
                .map(name -> key.substring(0, action) + name.value());
    return own.flatMap(name -> valueOf(entry.value(), scope).map(value -> value.withKey(name)));
  }

  private static Optional<ConfigEntry> valueOf(String action, Map<String, ConfigEntry> scope) {
    return Optional.of(OUTPUT.matcher(action))
        .filter(Matcher::matches)
        .map(name -> scope.get(name.group(1)))
        .map(value ->
            action.contains("b64enc")
                ? value.withValue(
                    Base64.getEncoder()
                        .encodeToString(value.value().getBytes(StandardCharsets.UTF_8)))
                : value);
  }
}
