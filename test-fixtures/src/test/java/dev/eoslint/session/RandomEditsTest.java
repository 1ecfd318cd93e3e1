package dev.eoslint.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.source.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Run it longer with {@code -Dedits=2000}, and on other edits with {@code -Dedits.seed=7}. */
@Tag("sweep")
class RandomEditsTest {

  private static final int EDITS = Integer.getInteger("edits", 80);
  private static final Pattern WORD = Pattern.compile("[\\w.-]+");

  private final Random random = new Random(Long.getLong("edits.seed", 1));

  @Test
  void aSessionGivesTheResultOfAFreshRunAfterEveryEdit(@TempDir Path folder) throws IOException {
    EditedProject project = new EditedProject(folder);
    for (String application : List.of("orders", "ledger", "parcels")) {
      project.add(application);
    }
    Map<String, String> originals = new HashMap<>();
    for (String file : project.files()) {
      originals.put(file, project.text(file));
    }
    List<String> files = project.files();
    List<String> edited = new ArrayList<>();
    Set<List<?>> distinctResults = new HashSet<>();

    for (int step = 0; step < EDITS; step++) {
      // Undoing keeps most of the project intact, and so keeps the findings worth comparing.
      boolean undo = random.nextInt(6) < edited.size();
      String file = undo ? edited.remove(random.nextInt(edited.size())) : oneOf(files);
      String original = originals.getOrDefault(file, "");
      if (undo) {
        change(project, file, original);
      } else {
        edited.add(edit(project, file, original));
      }

      List<?> fresh = everythingIn(project.lintTwinFromScratch());
      assertThat(everythingIn(project.lint(Progress.NONE)))
          .as("after edit %d, of %s", step, file)
          .isEqualTo(fresh);
      distinctResults.add(fresh);
    }
    assertThat(distinctResults).hasSizeGreaterThan(20);
  }

  /** Returns the file that has changed. */
  private String edit(EditedProject project, String file, String text) throws IOException {
    int choice = random.nextInt(10);
    if (choice == 0 && project.files().contains(file)) {
      project.delete(file);
      return file;
    }
    String target = choice == 1 ? file.replaceFirst("(\\.\\w+)$", "-copy$1") : file;
    change(project, target, altered(text));
    return target;
  }

  private void change(EditedProject project, String file, String text) throws IOException {
    if (random.nextInt(4) == 0) {
      project.save(file, text);
    } else {
      project.type(file, text);
    }
  }

  private String altered(String text) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    int line = random.nextInt(lines.size());
    switch (random.nextInt(6)) {
      case 0 -> lines.remove(line);
      case 1 -> lines.add(line, oneOf(lines));
      case 2 -> lines.add(0, "");
      case 3 -> lines.subList(line, lines.size()).clear();
      default -> {
        List<MatchResult> words = WORD.matcher(text).results().toList();
        return text.replace(oneOf(words).group(), oneOf(words).group());
      }
    }
    return String.join("\n", lines);
  }

  private <T> T oneOf(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  private static List<?> everythingIn(LintResult result) {
    return List.of(
        result.findings(),
        result.suppressed(),
        result.notices(),
        result.coverage(),
        result.summary(),
        result.guarantees().map());
  }
}
