package dev.eoslint.lsp;

import static dev.eoslint.lsp.SampleProject.CONSTANT_ID;
import static dev.eoslint.lsp.SampleProject.CONSUMER;
import static dev.eoslint.lsp.SampleProject.INSTANCE_ID;
import static dev.eoslint.lsp.SampleProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.eclipse.lsp4j.CodeAction;
import org.junit.jupiter.api.Test;

/** An edit of layout or comments only moves the findings. */
final class CommentEditsTest extends GatedTestBase {

  private SampleProject project;
  private int runs;

  private void open(String relay) throws IOException {
    project = SampleProject.in(folder);
    start();
    editor.open(project.relay(), relay);
    editor.open(project.consumer());
    editor.settled();
    runs = gate.runs();
  }

  @Test
  void movesTheFindingsOfAReformattedFileWithoutARun() throws IOException {
    open(FLAWED);
    editor.setText(
        project.relay(),
        "/** A relay. */\n" + FLAWED.replace("  ", "\t").replace(", ", ",\n") + "// end");

    assertThat(editor.synced().diagnostics(project.relay()))
        .hasSize(2)
        .isEqualTo(fromScratch(project.relay()));
    assertThat(editor.hover(project.relay(), "output.put")).isNotNull();
    editor.settled();
    assertThat(gate.runs()).isEqualTo(runs);
  }

  @Test
  void needsNoRunForACommentThatIsTypedKeyByKey() throws IOException {
    open(FLAWED);
    for (String typed : List.of("/", "//", "// a")) {
      editor.setText(project.relay(), FLAWED.replace("    try (", typed + "\n    try ("));
      editor.settled();
    }

    assertThat(gate.runs()).isEqualTo(runs);
    assertThat(editor.client().diagnostics(project.relay()))
        .isEqualTo(fromScratch(project.relay()));
  }

  @Test
  void movesAQuickFixInAPropertiesFile() throws IOException {
    open(RELAY);
    String commented = "# one\n\n" + CONSUMER + "# two\n";
    editor.setText(project.consumer(), commented);
    CodeAction fix = editor.actionsAtCursor(project.consumer(), "true").get(0).getRight();
    editor.settled();
    assertThat(gate.runs()).isEqualTo(runs);

    editor.apply(fix);
    assertThat(editor.text(project.consumer())).isEqualTo(commented.replace("true", "false"));
  }

  @Test
  void keepsANewCommentOnTheLineThatAFixChanges() throws IOException {
    open(RELAY.replace("    try (", "    input.put(\"enable.auto.commit\", \"true\");\n    try ("));
    editor.replace(project.relay(), "\"true\");", "/* on */ \"true\"); // why");
    String commented = editor.text(project.relay());

    editor.apply(TestEditor.get(editor.requestFixAll(project.relay())).get(0).getRight());
    assertThat(editor.text(project.relay())).isEqualTo(commented.replace("\"true\"", "\"false\""));
  }

  @Test
  void analyzesASuppressionAndAPromise() throws IOException {
    open(FLAWED);
    editor.replace(
        project.relay(),
        "output.put",
        "// eoslint:ignore[" + CONSTANT_ID + "] one instance\noutput.put");
    assertThat(editor.settled().codes(project.relay())).doesNotContain(CONSTANT_ID);

    editor.replace(
        project.relay(), "public static", "// eoslint:guarantee[exactly-once]\npublic static");
    assertThat(editor.settled().codes(project.relay())).contains("unmet-guarantee");
  }

  @Test
  void renewsTheLineNumbersInMessagesOnSave() throws IOException {
    open(RELAY.replace(INSTANCE_ID, "input.getProperty(\"id\")"));
    editor.setText(project.consumer(), CONSUMER + "id=relay\n");
    String before = editor.settled().diagnostics(project.consumer()).toString();
    editor.replace(project.relay(), "public final", "// why\npublic final");
    editor.save(project.relay());

    assertThat(before).contains("Relay.java:16");
    assertThat(editor.settled().diagnostics(project.consumer()).toString())
        .contains("Relay.java:17");
  }
}
