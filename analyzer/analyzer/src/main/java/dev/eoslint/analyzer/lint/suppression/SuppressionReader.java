package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the suppressions of a tree. */
public record SuppressionReader(SourceTree sources) {

  private static final Derivation<List<Suppression>> IN_FILE =
      (file, text) -> in(file.kind(), text);

  /**
   * Returns the suppressions in files that matter and in those of {@code alsoIn}, in the order of
   * their sites.
   *
   * @param alsoIn paths of files that hold findings although no word in them told that they matter
   */
  public List<Suppression> read(Collection<String> alsoIn) {
    // JSON has no comments, and its files can be large.
    return Stream.concat(sources.files().stream(), sources.otherTexts().stream())
        .filter(file -> file.kind() != FileKind.JSON && file.kind() != FileKind.MESSAGE_SCHEMA)
        .filter(file -> file.matters() || alsoIn.contains(file.path()))
        .flatMap(file -> sources.derived(file, IN_FILE).stream())
        .sorted(Comparator.comparing(Suppression::site))
        .toList();
  }

  static List<Suppression> in(FileKind kind, SourceText text) {
    if (!text.content().contains(SuppressionComment.MARK)) {
      return List.of();
    }
    return switch (kind) {
      case JAVA -> JavaSuppressions.in(text, new JavaFileParser().parse(text).file());
      case YAML -> ConfigSuppressions.inYaml(text, ConfigReaders.yaml().read(text));
      case PROPERTIES ->
          ConfigSuppressions.inProperties(text, ConfigReaders.properties().read(text));
      case SHELL, HOCON, DOTENV, OTHER_TEXT -> ConfigSuppressions.inShell(text);
      case SQL, LUA -> ConfigSuppressions.inSql(text);
      case XML -> XmlSuppressions.in(text);
      case OTHER_JVM_SOURCE ->
          KotlinText.isKotlin(text.path()) ? KotlinSuppressions.in(text) : List.of();
      default -> List.of();
    };
  }
}
