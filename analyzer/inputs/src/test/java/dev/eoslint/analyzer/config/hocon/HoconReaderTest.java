package dev.eoslint.analyzer.config.hocon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HoconReaderTest {
  private final List<Notice> notices = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"a {\n  b = x\n}\n", "a {\r\n\tb: \"x\"\r\n}", "# first\ra.b=x // last"})
  void locatesAValueAtItsLine(String text) {
    Value value = value(read(text), "a", "b");
    assertThat(value.text()).contains("x");
    assertThat(value.innermostOrigin().map(Site::startLine)).contains(2);
  }

  @Test
  void keepsTheDefaultOfAnOptionalVariableWithoutReadingTheEnvironment() {
    Value.External value = (Value.External) value(read("a = x\na = ${?PATH}"), "a");
    assertThat(value.name()).isEqualTo("PATH");
    assertThat(value.defaultValue().flatMap(Value::text)).contains("x");
  }

  @Test
  void doesNotReadSystemProperties() {
    HoconSettings settings = read("a = ${java.home}\nb = x");
    assertThat(value(settings, "a")).isInstanceOf(Value.Unknown.class);
    assertThat(value(settings, "b").text()).contains("x");
  }

  @Test
  void joinsTextsVariablesAndLists() {
    HoconSettings settings = read("name = shop\nid = ${name}\"-\"${POD}\ntopics += bids");
    assertThat(value(settings, "id").display()).isEqualTo("shop-${POD}");
    assertThat(settings.leaves().get(List.of("topics")).items())
        .extracting(Value::display)
        .containsExactly("bids");
  }

  @Test
  void locatesAnIncludedValueInItsOwnFile() {
    Value value = value(read("a { include \"b.conf\" }", Map.of("b.conf", "\nb = x")), "a", "b");
    assertThat(value.innermostOrigin()).contains(new Site("b.conf", 2, 1, 2, 6));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"b.conf\"",
        "required(file(\"b.conf\"))",
        "classpath(\"b.conf\")",
        "url(\"file:b.conf\")"
      })
  void isIncompleteWithAnIncludeThatIsNotAtHand(String include) {
    HoconSettings settings = read("a = x\ninclude " + include);
    assertThat(settings.complete()).isFalse();
    assertThat(settings.leaves()).containsOnlyKeys(List.of(List.of("a")));
  }

  @Test
  void reportsASyntaxErrorWithoutQuotingTheFile() {
    assertRefused(read("a = x\npassword = \"one\" ] two"), "app.conf:2:1", "not valid HOCON");
    assertThat(notices.get(0).message()).doesNotContain("one", "two");
  }

  @Test
  void refusesACycleOfIncludes() {
    assertRefused(
        read("include \"b.conf\"", Map.of("b.conf", "\ninclude \"b.conf\"")),
        "b.conf:2:1",
        "leads back");
  }

  @Test
  void refusesALargeFile() {
    assertRefused(read("a = x\n".repeat(200_000)), "app.conf:1:1", "1 MiB");
  }

  @Test
  void refusesAValueThatKeepsDoubling() {
    assertRefused(read("a = x\n" + "a = ${a}${a}\n".repeat(40)), "app.conf:1:1", "64 MiB");
  }

  @Test
  void refusesDeepNesting() {
    assertRefused(read("a {".repeat(200) + "}".repeat(200)), "app.conf:1:1", "100 levels");
  }

  private void assertRefused(HoconSettings settings, String place, String reason) {
    assertThat(settings).isEqualTo(HoconSettings.UNKNOWN);
    assertThat(notices).hasSize(1);
    assertThat(notices.get(0).site()).hasToString(place);
    assertThat(notices.get(0).message()).contains(reason);
  }

  private HoconSettings read(String text) {
    return read(text, Map.of());
  }

  private HoconSettings read(String text, Map<String, String> others) {
    return HoconReader.read(
        List.of(new SourceText("app.conf", text)),
        (name, place, from) ->
            others.containsKey(name) ? List.of(new SourceText(name, others.get(name))) : List.of(),
        (name, site) -> new Value.External(name, Optional.empty(), List.of(site)),
        notices::add);
  }

  private static Value value(HoconSettings settings, String... names) {
    return settings.leaves().get(List.of(names)).value();
  }
}
