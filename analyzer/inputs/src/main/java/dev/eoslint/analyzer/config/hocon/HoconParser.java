package dev.eoslint.analyzer.config.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import java.io.File;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses files and what they include. Every include is answered here, so the library opens nothing.
 */
final class HoconParser
    implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
  private static final int MOST_CHARACTERS = 1 << 20;
  private static final int MOST_FILES = 100;
  private static final long MOST_EXPANDED = 64L << 20;

  /** How the origin of a value names its file and line; see {@link #parse}. */
  private static final Pattern ORIGIN = Pattern.compile("#(\\d+)(?:: (\\d+))?");

  private static final Pattern SUBSTITUTION =
      Pattern.compile("\\$\\{\\??(?:[^}$]*\\.)?([^}.$]*+)}");
  private static final Pattern NAME = Pattern.compile("[\\w-]++");

  private final HoconReader.Includes includes;
  private final List<SourceText> texts = new ArrayList<>();
  private final Deque<SourceText> open = new ArrayDeque<>();
  private long characters;
  private boolean complete = true;

  /** A file that is past a limit or includes itself. */
  static final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Site site;

    RefusedException(Site site, String message) {
      super(message);
      this.site = site;
    }

    Site site() {
      return site;
    }
  }

  HoconParser(HoconReader.Includes includes) {
    this.includes = includes;
  }

  /** Returns whether every included file was at hand. */
  boolean isComplete() {
    return complete;
  }

  /** Returns the files merged, the first one winning, with their substitutions unresolved. */
  Config parseAll(List<SourceText> files) {
    Config merged = ConfigFactory.empty();
    for (SourceText file : files) {
      merged = merged.withFallback(parse(file));
    }
    return merged;
  }

  private Config parse(SourceText text) {
    characters += text.content().length();
    if (characters > MOST_CHARACTERS || texts.size() >= MOST_FILES) {
      throw new RefusedException(
          Site.startOf(text.path()),
          "The configuration has more than 1 MiB or %d files and was not analyzed."
              .formatted(MOST_FILES));
    }
    ConfigParseOptions options =
        ConfigParseOptions.defaults()
            .setOriginDescription("#" + texts.size())
            .setSyntax(
                FileKind.PROPERTIES.isOf(text.path()) ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF)
            .setIncluder(this);
    texts.add(text);
    open.push(text);
    Config parsed =
        ConfigFactory.parseString(
            text.content().replace("\r\n", "\n").replace('\r', '\n'), options);
    open.pop();
    return parsed;
  }

  /** Refuses concatenations that build on each other, since each can double a value. */
  void checkExpansion() {
    List<List<String>> uses = new ArrayList<>();
    Set<String> defined = new HashSet<>();
    for (String line : texts.stream().flatMap(text -> text.content().lines()).toList()) {
      List<String> used = SUBSTITUTION.matcher(line).results().map(use -> use.group(1)).toList();
      if (used.size() > 1) {
        uses.add(used);
        NAME.matcher(line.substring(0, line.indexOf("${")))
            .results()
            .forEach(name -> defined.add(name.group()));
      }
    }
    long expanded = characters;
    for (List<String> used : uses) {
      expanded *= Math.max(1, used.stream().filter(defined::contains).count());
      if (expanded > MOST_EXPANDED) {
        throw new RefusedException(
            Site.startOf(texts.get(0).path()),
            "The substitutions could expand to more than 64 MiB, so the file was not analyzed.");
      }
    }
  }

  /** Returns the line that an origin names, or else the first one that holds {@code word}. */
  Site siteOf(String origin, String word) {
    Matcher place = ORIGIN.matcher(origin);
    if (place.find() && place.group(2) != null) {
      return line(texts.get(Integer.parseInt(place.group(1))), Integer.parseInt(place.group(2)));
    }
    return texts.stream()
        .filter(text -> text.content().contains(word))
        .findFirst()
        .map(text -> lineWith(word, text))
        .orElseGet(() -> Site.startOf(texts.get(0).path()));
  }

  private static Site lineWith(String word, SourceText text) {
    return line(text, text.lineOf(Math.max(0, text.content().indexOf(word))));
  }

  private static Site line(SourceText text, int number) {
    int existing = Math.max(1, Math.min(number, text.lineCount()));
    String line = text.line(existing).stripTrailing();
    return new Site(
        text.path(),
        existing,
        line.length() - line.stripLeading().length() + 1,
        existing,
        line.length() + 1);
  }

  private ConfigObject included(String name, HoconReader.Place place) {
    SourceText from = open.element();
    List<SourceText> found = includes.find(name, place, from.path());
    complete &= !found.isEmpty();
    for (SourceText file : found) {
      if (open.stream().anyMatch(outer -> outer.path().equals(file.path()))) {
        throw new RefusedException(
            lineWith('"' + name + '"', from),
            "The include of '%s' leads back to this file.".formatted(name));
      }
    }
    return parseAll(found).root();
  }

  @Override
  public ConfigIncluder withFallback(ConfigIncluder fallback) {
    return this;
  }

  @Override
  public ConfigObject include(ConfigIncludeContext context, String name) {
    return included(name, HoconReader.Place.BESIDE);
  }

  @Override
  public ConfigObject includeResources(ConfigIncludeContext context, String name) {
    return included(name, HoconReader.Place.CLASS_PATH);
  }

  @Override
  public ConfigObject includeFile(ConfigIncludeContext context, File file) {
    return included(file.getPath().replace('\\', '/'), HoconReader.Place.WORKING_DIRECTORY);
  }

  @Override
  public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
    complete = false;
    return ConfigFactory.empty().root();
  }
}
