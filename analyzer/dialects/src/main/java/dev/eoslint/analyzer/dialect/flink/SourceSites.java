package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds places in the source text that are narrower than an expression. */
@TextParser
record SourceSites(SourceTree sources) {

  private static final Pattern TOKEN =
      Pattern.compile(
          "\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'"
              + "|//.*+|/\\*(?s:.*?)\\*/|(?<name>\\w++)\\s*+\\(|\\w++|[()]");

  /** Returns the last call of a chain, whose own site starts where the chain does. */
  Site lastCall(Invocation call) {
    Site chain = call.site();
    return call.receiver()
        .flatMap(any -> text(chain))
        .flatMap(text -> lastCall(chain, text))
        .orElse(chain);
  }

  private static Optional<Site> lastCall(Site chain, SourceText text) {
    Matcher token = matcher(TOKEN, chain, text);
    int depth = 0;
    int start = -1;
    while (token.find()) {
      boolean named = token.group("name") != null;
      if (named && depth == 0) {
        start = token.start();
      }
      if (named || token.group().equals("(")) {
        depth++;
      } else if (token.group().equals(")")) {
        depth--;
      }
    }
    return start < 0 ? Optional.empty() : Optional.of(text.site(start, token.regionEnd()));
  }

  /** Returns where {@code 'key' = 'value'} is first written within one of {@code places}. */
  Optional<Site> ofOption(String key, List<Site> places) {
    Pattern pattern = Pattern.compile("'" + Pattern.quote(key) + "'(?:\\h*+=\\h*+'[^'\"\\n]*+')?");
    for (Site place : places) {
      Optional<Site> found =
          text(place)
              .flatMap(text -> {
                Matcher match = matcher(pattern, place, text);
                return match.find()
                    ? Optional.of(text.site(match.start(), match.end()))
                    : Optional.empty();
              });
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<SourceText> text(Site site) {
    return sources.file(site.file()).map(sources::text);
  }

  private static Matcher matcher(Pattern pattern, Site site, SourceText text) {
    return pattern
        .matcher(text.content())
        .region(
            text.offset(site.startLine(), site.startColumn()),
            text.offset(site.endLine(), site.endColumn()));
  }
}
