package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.Command;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.ExecuteCommandParams;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls of a listener that were not checked are one diagnostic, with two quick fixes. */
final class ListenerReviewTest {
  private static final String LISTENER = "@KafkaListener(topics = \"sailings\")";
  private static final String BERTH = "jdbc.update(\"call set_berth(?)\", sailing)";
  private static final String CREW = "jdbc.update(\"call set_crew(?)\", sailing)";
  private static final String SETTINGS =
      "failOnUnchecked: %s\nrules: {abort-without-rewind: off, failure-skipped-then-committed: off}";
  private static final String CODE =
      """
      package port;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.kafka.annotation.KafkaListener;
      @org.springframework.boot.autoconfigure.SpringBootApplication
      class Sailings {
        @Autowired org.springframework.jdbc.core.JdbcTemplate jdbc;
        @Autowired org.springframework.kafka.core.KafkaTemplate<String, String> kafka;
        %s
        public void on(String sailing) {
          %s;
          %s;
          kafka.send("confirmed", sailing);
        }
      }
      """
          .formatted(LISTENER, BERTH, CREW);

  @TempDir private Path root;
  private Path file;
  private TestEditor editor;

  @BeforeEach
  void openListener() throws IOException {
    file = root.resolve("src/main/java/port/Sailings.java");
    SampleProject.write(file, CODE);
    SampleProject.write(root.resolve(".eoslint.yml"), SETTINGS.formatted(true));
    SampleProject.write(
        root.resolve("src/main/resources/application.properties"),
        """
        spring.kafka.producer.transaction-id-prefix=port-${HOSTNAME:${random.uuid}}-
        spring.kafka.consumer.group-id=port
        spring.kafka.consumer.isolation-level=read_committed
        """);
    editor = TestEditor.on(root);
    editor.open(file);
  }

  @AfterEach
  void closeEditor() throws IOException {
    editor.close();
    assertThat(editor.client().logged()).isEmpty();
  }

  @Test
  void oneDiagnosticAtTheListenerLeadsToEachPlace() {
    Diagnostic review = onlyDiagnostic();

    assertThat(review.getSeverity()).isEqualTo(DiagnosticSeverity.Error);
    assertThat(review.getCode().getLeft()).isEqualTo("not-checked");
    assertThat(review.getRange()).isEqualTo(editor.rangeOf(file, LISTENER));
    assertThat(review.getMessage().getLeft())
        .startsWith("'Sailings.on' may not be safe to retry: 2 database writes were not checked.");
    assertThat(review.getRelatedInformation())
        .extracting(place -> place.getLocation().getRange())
        .containsExactly(editor.rangeOf(file, BERTH), editor.rangeOf(file, CREW));
  }

  @Test
  void reviewThatFailsNoBuildIsAnInformation() {
    editor.open(root.resolve(".eoslint.yml"), SETTINGS.formatted(false));

    assertThat(onlyDiagnostic().getSeverity()).isEqualTo(DiagnosticSeverity.Information);
    assertThat(editor.actions(file, LISTENER)).hasSize(2);
  }

  @Test
  void quickFixInsertsTheCommentThatAcceptsThePlaces() throws IOException {
    editor.apply(action("Accept these places"));
    assertThat(editor.text(file))
        .containsPattern("\n  // eoslint:ignore\\[not-checked] places\\(\\w+,\\w+\\): TODO.*\n  @");
    assertThat(editor.settled().codes(file)).contains("not-checked", "suppression-without-reason");

    editor.replace(file, "TODO: say why this is safe", "they only set values");
    assertThat(editor.settled().codes(file)).doesNotContain("not-checked", "unused-suppression");

    editor.replace(file, "set_crew", "set_fuel");
    assertThat(editor.settled().codes(file)).containsOnlyOnce("not-checked");
  }

  @Test
  void quickFixWritesTheInboxClassAndShowsItsTable() {
    Command command = action("Add the class KafkaInbox").getCommand();
    execute(command.getCommand(), command.getArguments());

    assertThat(file.resolveSibling("KafkaInbox.java")).content().contains("class KafkaInbox");
    assertThat(editor.settled().shown()).singleElement().asString().contains("CREATE TABLE");
    assertThat(editor.actions(file, LISTENER)).hasSize(1);
  }

  @Test
  void commandNeedsAFileOfAProject() {
    assertThatThrownBy(() -> execute(CodeActions.ADD_INBOX, List.of(7)))
        .hasMessageContaining("the URI of a file");

    execute(CodeActions.ADD_INBOX, List.of(TestEditor.uri(root.resolveSibling("Other.java"))));
    assertThat(editor.settled().shown()).singleElement().asString().contains("no project");
  }

  private void execute(String command, List<Object> arguments) {
    TestEditor.get(
        editor
            .server()
            .getWorkspaceService()
            .executeCommand(new ExecuteCommandParams(command, arguments)));
  }

  private Diagnostic onlyDiagnostic() {
    List<Diagnostic> all = editor.settled().diagnostics(file);
    assertThat(all).hasSize(1);
    return all.getFirst();
  }

  private CodeAction action(String title) {
    editor.settled();
    return editor.actions(file, LISTENER).stream()
        .filter(action -> action.getTitle().startsWith(title))
        .findFirst()
        .orElseThrow();
  }
}
