package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;
import org.junit.jupiter.api.Test;

/** The manual lists the goals and parameters of the descriptor that the build has generated. */
final class ParameterListTest {

  private static final Path PAGE = Path.of("..", "docs", "reference", "maven.md");
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `(\\w+)` \\| `([\\w.]+)` \\| ([^|]+) \\|");
  private static final Pattern ANALYZING = Pattern.compile("The goals that analyze are (.*)");
  private static final Pattern GOAL = Pattern.compile("`([\\w-]+)`");

  @Test
  void everyParameterOfEveryGoalIsListed() throws IOException, XmlPullParserException {
    List<String> declared = new ArrayList<>();
    for (Xpp3Dom mojo : mojos()) {
      for (Xpp3Dom parameter : mojo.getChild("parameters").getChildren()) {
        String name = parameter.getChild("name").getValue();
        String expression = mojo.getChild("configuration").getChild(name).getValue();
        declared.add(entry(mojo.getChild("goal").getValue(), name, expression));
      }
    }

    String page = Files.readString(PAGE);
    String analyzing = ANALYZING.matcher(page).results().findFirst().orElseThrow().group(1);

    assertThat(ROW.matcher(page.replace("all that analyze", analyzing)).results())
        .flatMap(ParameterListTest::entries)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(declared);
  }

  @Test
  void everyGoalIsListed() throws IOException, XmlPullParserException {
    String page = Files.readString(PAGE);

    assertThat(mojos())
        .isNotEmpty()
        .allSatisfy(mojo ->
            assertThat(page).contains("| `mvn eoslint:" + mojo.getChild("goal").getValue()));
  }

  private static List<String> entries(MatchResult row) {
    return GOAL.matcher(row.group(3))
        .results()
        .map(goal -> entry(goal.group(1), row.group(1), "${" + row.group(2) + "}"))
        .toList();
  }

  private static String entry(String goal, String parameter, String expression) {
    return String.join(" ", goal, parameter, expression);
  }

  private static List<Xpp3Dom> mojos() throws IOException, XmlPullParserException {
    try (InputStream descriptor =
        CheckMojo.class.getResourceAsStream("/META-INF/maven/plugin.xml")) {
      Objects.requireNonNull(descriptor, "Maven generates the descriptor in process-classes.");
      return List.of(Xpp3DomBuilder.build(descriptor, "UTF-8").getChild("mojos").getChildren());
    }
  }
}
