package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FreeText;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The package and imports of a Java, Kotlin, Scala or Groovy file.
 *
 * @param ownPackage empty for the default package
 * @param all the imports in source order
 * @param code the text with comments and string literals blanked out
 */
record Imports(String ownPackage, List<Import> all, String code) {

  private static final Pattern DECLARATION =
      Pattern.compile("(?m)(?:^|;)[ \\t]*+(package|import)[ \\t]++(?:static[ \\t]++)?([\\w.*]++)");

  static Imports of(SourceText text) {
    String code = withoutCommentsAndStrings(text.content());
    String ownPackage = "";
    List<Import> all = new ArrayList<>();
    Matcher declaration = DECLARATION.matcher(code);
    while (declaration.find()) {
      if (declaration.group(1).equals("import")) {
        all.add(
            new Import(declaration.group(2), text.site(declaration.start(1), declaration.end())));
      } else if (ownPackage.isEmpty()) {
        ownPackage = declaration.group(2);
      }
    }
    return new Imports(ownPackage, all, code);
  }

  /** Returns the import that brings in {@code type} from {@code rootPackage} or a subpackage. */
  Optional<Site> find(String rootPackage, String type) {
    return all.stream()
        .filter(each -> each.name().startsWith(rootPackage + "."))
        .filter(each -> each.hasSegment(type) || (each.name().endsWith("*") && code.contains(type)))
        .map(Import::site)
        .findFirst();
  }

  /** Returns the first import from a {@code kafka} package that is not the project's own. */
  Optional<Site> findKafkaLibrary() {
    String organization =
        Stream.of(ownPackage.split("\\.", -1)).limit(2).collect(Collectors.joining(".", "", "."));
    return all.stream()
        .filter(each ->
            each.name().startsWith("org.apache.kafka.")
                || (each.hasSegment("kafka") && !each.name().startsWith(organization)))
        .map(Import::site)
        .findFirst();
  }

  private static String withoutCommentsAndStrings(String source) {
    char[] code = source.toCharArray();
    for (FreeText span : FreeText.in(source)) {
      Arrays.fill(code, span.start(), span.end(), ' ');
    }
    return new String(code);
  }

  record Import(String name, Site site) {
    boolean hasSegment(String segment) {
      return ("." + name + ".").contains("." + segment + ".");
    }
  }
}
