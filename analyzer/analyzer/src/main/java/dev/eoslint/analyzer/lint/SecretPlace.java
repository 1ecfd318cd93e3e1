package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.SecretNames;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A place of a file that a secret passes.
 *
 * @param name the key or variable
 * @param text the value as it is written; empty if the place only reads it
 */
record SecretPlace(Kind kind, Site site, String name, String text) {

  enum Kind {
    /** All of the value here is secret. */
    HOLDS,
    /** It is one of several assignments in a text, such as a command line. */
    ASSIGNS,
    /** A placeholder or call names the secret. */
    READS
  }

  static final Derivation<List<SecretPlace>> IN_FILE = (file, text) -> in(file, text);

  private static final String LITERAL = "\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"";

  /** The origin of an injected value is its whole annotation. */
  private static final Pattern STRING = Pattern.compile(LITERAL + "\\)?");

  private static final Pattern VARIABLE =
      Pattern.compile("\\b(\\w++)(?:: ?String\\??)?\\s*+=\\s*+" + LITERAL);
  private static final Pattern INJECTED =
      Pattern.compile(
          "@[\\w.]*?(?:Value|ConfigProperty)\\([^\")]*+" + LITERAL + "[^)]*+\\)([\\w\\s]++)[;,)]");
  private static final Pattern LOOKUP =
      Pattern.compile("\\bget\\w*+\\(\\s*+\"([\\w.-]++)\"[^()]*+\\)");
  private static final Pattern REFERENCE =
      Pattern.compile("(?:\\$[{(]?|\\.Values\\.|@(?=[\\w.-]++@))([\\w.-]++)");
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?<![^\\s\"'])(?:-D|--)?([\\w.-]++)=[\"']?([^\\s\"']++)");

  /** Returns whether a value with this origin has passed this place. */
  boolean isAt(Site origin) {
    return site.contains(origin)
        || (origin.endLine() == site.endLine() && origin.endColumn() == site.endColumn());
  }

  private static List<SecretPlace> in(SourceFile file, SourceText text) {
    String lower = text.content().toLowerCase(Locale.ROOT);
    if (Stream.of("pass", "pw", "secret", "token", "credential", "jaas", "key", "info")
        .noneMatch(lower::contains)) {
      return List.of();
    }
    List<SecretPlace> places = new ArrayList<>();
    if (Site.startOf(file.path()).isInCode()) {
      inJava(text, places);
    } else {
      ConfigReaders.read(file, text).stream()
          .flatMap(content -> content.documents().stream())
          .forEach(document -> inDocument(document, places));
    }
    return List.copyOf(places);
  }

  private static void inJava(SourceText text, List<SecretPlace> places) {
    for (Matcher it = VARIABLE.matcher(text.content()); it.find(); ) {
      add(Kind.HOLDS, text.site(it.start(), it.end()), it.group(1), it.group(2), places);
    }
    for (Matcher it = INJECTED.matcher(text.content()); it.find(); ) {
      String name = it.group(2).strip().replaceFirst("(?s).*\\s", "");
      add(Kind.HOLDS, text.site(it.start(), it.end()), name, it.group(1), places);
    }
    for (Matcher it = LOOKUP.matcher(text.content()); it.find(); ) {
      add(Kind.READS, text.site(it.start(), it.end()), it.group(1), "", places);
    }
    for (Matcher it = STRING.matcher(text.content()); it.find(); ) {
      addReferences(text.site(it.start(), it.end()), it.group(1), places);
    }
  }

  private static void inDocument(ConfigDocument document, List<SecretPlace> places) {
    Map<String, String> values = new HashMap<>();
    document.entries().forEach(entry -> values.put(entry.key(), entry.value()));
    boolean ofKubernetes = "Secret".equals(values.get("kind"));
    for (ConfigEntry entry : document.entries()) {
      String key = entry.key();
      if (ofKubernetes && (key.startsWith("data.") || key.startsWith("stringData."))) {
        places.add(new SecretPlace(Kind.HOLDS, entry.site(), key, entry.value()));
      } else {
        // A container's variable is a pair of entries: env[0].name and env[0].value.
        String name =
            key.endsWith("].value")
                ? values.getOrDefault(key.replaceFirst("value$", "name"), key)
                : key;
        add(Kind.HOLDS, entry.site(), name, entry.value(), places);
      }
      addReferences(entry.site(), entry.value(), places);
      for (Matcher it = ASSIGNMENT.matcher(entry.value()); it.find(); ) {
        add(Kind.ASSIGNS, entry.site(), it.group(1), it.group(2), places);
      }
    }
  }

  private static void addReferences(Site site, String text, List<SecretPlace> places) {
    for (Matcher it = REFERENCE.matcher(text); it.find(); ) {
      add(Kind.READS, site, it.group(1), "", places);
    }
  }

  private static void add(
      Kind kind, Site site, String name, String text, List<SecretPlace> places) {
    if (SecretNames.isSecret(name)) {
      places.add(new SecretPlace(kind, site, name, text.strip()));
    }
  }
}
