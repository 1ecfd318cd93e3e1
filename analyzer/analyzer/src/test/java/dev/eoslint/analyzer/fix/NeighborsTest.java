package dev.eoslint.analyzer.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which edits change a key that they are not meant for. */
final class NeighborsTest {

  @TempDir private Path root;

  @Test
  void aLineAfterAnOpenBlockScalarChangesIt() throws IOException {
    assertThat(changed("note: |\n  text[]", "\nacks: all")).contains("note");
    assertThat(changed("note: |\n  text[]\n", "\nacks: all")).isEmpty();
  }

  @Test
  void anAliasChangesWithItsAnchor() throws IOException {
    assertThat(changed("acks: &one [1]\ncopies: *one\n", "all")).contains("copies");
    assertThat(changed("acks: [1]\ncopies: 1\n", "all")).isEmpty();
  }

  @Test
  void aNewKeyCanHideAnEarlierOne() throws IOException {
    assertThat(changed("acks: 1\nport: 80[]\n", "\nacks: all")).contains("acks");
  }

  /** Replaces what stands in square brackets. */
  private Optional<String> changed(String marked, String replacement) throws IOException {
    Files.writeString(root.resolve("app.yml"), marked.replaceAll("[\\[\\]]", ""));
    SourceTree tree =
        SourceTree.read(
            new SourceRequest(
                root,
                List.of(root),
                List.of(),
                TriggerWords.of(List.of(), List.of("acks")),
                false));
    SourceFile file = tree.file("app.yml").orElseThrow();
    SourceText text = tree.text(file);
    TextEdit edit =
        new TextEdit(text.site(marked.indexOf('['), marked.indexOf(']') - 1), replacement);
    return Neighbors.changedBy(List.of(edit), file, text);
  }
}
