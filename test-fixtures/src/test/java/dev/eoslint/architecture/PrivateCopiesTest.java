package dev.eoslint.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names and paths are taken apart in one class each, because private copies come to disagree. */
final class PrivateCopiesTest {

  /** The one class that may hold code of some forms. */
  private record Home(String name, Pattern code) {

    Home(String name, String... forms) {
      this(name, Pattern.compile(String.join("|", forms)));
    }
  }

  private static final String LETTERS = "String letters\\(";
  private static final String CAMEL_CASE =
      "(?:a-z|0-9|\\{Ll}|\\{Lower}|<=\\.)]?\\)\\((?:\\?=)?(?:\\[A-Z]|\\\\\\\\p\\{(?:Lu|Upper)})";
  private static final String DROPPED_SEPARATORS =
      "replaceAll\\(\"\\[(?:[-._]+|\\^(?:a-z|A-Z|0-9|\\\\\\\\p\\{Alnum})+)]\\+?\", \"\"\\)"
          + "|replace\\(\"[-._]\", \"\"\\)\\s*\\.replace\\(\"[-._]\", \"\"\\)";
  private static final String FIRST_LETTER =
      "to(?:Upper|Lower)Case\\([\\w.()]+\\.charAt\\(0\\)\\)"
          + "|substring\\(0, 1\\)\\s*\\.to(?:Upper|Lower)Case";
  private static final String LAST_DOT =
      "substring\\(\\s*[\\w.()]+\\.lastIndexOf\\('\\.'\\) \\+ 1\\)";
  private static final String LAST_SLASH = "lastIndexOf\\(['\"]/['\"]|\\(\"\\^?\\.\\*/\", \"\"\\)";

  private static final String PREFIX = "(?:get|set|is)";
  private static final String ADDED_PREFIX = "\"" + PREFIX + "\"\\s*\\+";
  private static final String CUT_PREFIX =
      "\"%1$s\"\\.length\\(\\)|startsWith\\(\"%1$s\"\\)[^;]*substring\\([23]\\)".formatted(PREFIX);
  private static final String MATCHED_PREFIX =
      "\"\\^?(?:\\[gs]et|\\((?:\\?:)?%1$s(?:\\|%1$s)*\\))|\"\\^%1$s\\b".formatted(PREFIX);

  private static final List<Home> HOMES =
      List.of(
          new Home("Words", LETTERS, CAMEL_CASE, DROPPED_SEPARATORS, FIRST_LETTER, LAST_DOT),
          new Home("Folders", LAST_SLASH),
          new Home("BeanProperties", ADDED_PREFIX, CUT_PREFIX, MATCHED_PREFIX));

  /** The Gradle plugin runs the analyzer in another process and cannot see its classes. */
  private static final Path GRADLE_PLUGIN = Path.of("..", "gradle-plugin");

  @Test
  void productHoldsNoCopy() throws IOException {
    assertThat(
            ProseConditions.product().entrySet().stream()
                .filter(file -> file.getKey().endsWith(".java"))
                .filter(file -> !Path.of(file.getKey()).startsWith(GRADLE_PLUGIN))
                .flatMap(PrivateCopiesTest::copiesIn))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          private static String letters(String name) { => Words
          name.split("[._-]|(?<=[a-z0-9])(?=[A-Z])") => Words
          name.replaceAll("([a-z])([A-Z])", "$1-$2") => Words
          name.split("(?<=\\\\p{Ll})(?=\\\\p{Lu})") => Words
          name.replaceAll("[._-]", "") => Words
          name.replaceAll("[^a-z0-9]", "") => Words
          name.replace("-", "").replace("_", "") => Words
          Character.toUpperCase(name.charAt(0)) + name.substring(1) => Words
          name.substring(0, 1).toLowerCase(Locale.ROOT) => Words
          type.substring(type.lastIndexOf('.') + 1) => Words
          path.substring(path.lastIndexOf('/') + 1) => Folders
          path.replaceFirst(".*/", "") => Folders
          "get" + Words.capitalized(name) => BeanProperties
          method.substring("set".length()) => BeanProperties
          name.startsWith("is") ? name.substring(2) : name => BeanProperties
          name.replaceFirst("^(get|is)", "") => BeanProperties
          name.replaceFirst("^[gs]et", "") => BeanProperties
          """)
  void copyIsNoticedOutsideOfItsHome(String code, String home) {
    assertThat(copiesIn(Map.entry("Other.java", code))).singleElement().asString().endsWith(home);
    assertThat(copiesIn(Map.entry(home + ".java", code))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "method.startsWith(\"get\")",
        "digits.replace(\"_\", \"\")",
        "path.lastIndexOf(\"/src/\")",
        "Character.isUpperCase(name.charAt(0))"
      })
  void similarCodeIsNoCopy(String code) {
    assertThat(copiesIn(Map.entry("Other.java", code))).isEmpty();
  }

  /** Returns the copies in a file, which is given by its path and its text. */
  private static Stream<String> copiesIn(Map.Entry<String, String> file) {
    return HOMES.stream()
        .filter(home -> !Path.of(file.getKey()).endsWith(home.name() + ".java"))
        .flatMap(home ->
            home.code()
                .matcher(file.getValue())
                .results()
                .map(copy ->
                    "%s: %s belongs in %s".formatted(file.getKey(), copy.group(), home.name())));
  }
}
