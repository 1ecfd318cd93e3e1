package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.cli.Call.Outcome;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life cycle of the language server, on the bytes of standard input and output. */
final class LspCommandTest {

  private static final String INITIALIZE =
      "'id':1,'method':'initialize','params':{'capabilities':{}}";
  private static final String SHUTDOWN = "'id':2,'method':'shutdown'";
  private static final String EXIT = "'method':'exit'";
  private static final String HOVER =
      "'id':3,'method':'textDocument/hover','params':{'textDocument':{'uri':'untitled:1'},"
          + "'position':{'line':0,'character':0}}";

  @TempDir private Path folder;

  private Outcome serve(String... messages) {
    String input =
        Stream.of(messages)
            .map(message -> ("{'jsonrpc':'2.0'," + message + "}").replace('\'', '"'))
            .map(json -> "Content-Length: " + json.length() + "\r\n\r\n" + json)
            .collect(Collectors.joining());
    return Call.in(folder).reading(input).run("lsp", "--stdio");
  }

  @Test
  void exitsWithZeroAfterAShutdownAndPrintsOnlyMessages() {
    Outcome outcome = serve(INITIALIZE, SHUTDOWN, EXIT);

    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.out())
        .matches("(Content-Length: \\d+\r\n\r\n\\{[^\r\n]*}){2}")
        .contains("\"positionEncoding\":\"utf-16\"")
        .endsWith("\"id\":2,\"result\":null}");
  }

  @Test
  void exitsWithOneWithoutAShutdown() {
    assertThat(serve(INITIALIZE, EXIT).exitCode()).isOne();
    assertThat(serve(INITIALIZE).exitCode()).isOne();
    assertThat(serve().exitCode()).isOne();
  }

  @Test
  void refusesRequestsBeforeItsStartAndAfterItsShutdown() {
    assertThat(serve(HOVER).out()).contains("\"id\":3,\"error\":{\"code\":-32002");
    assertThat(serve(INITIALIZE, SHUTDOWN, HOVER).out())
        .contains("\"id\":3,\"error\":{\"code\":-32600");
  }

  @Test
  void goesOnAfterMessagesThatItDoesNotUnderstand() {
    Outcome outcome =
        serve(
            INITIALIZE,
            "'id':7,'method':'textDocument/completion','params':{}",
            "'id':8,'method':'textDocument/hover','params':{}",
            "'id':9,'method':",
            HOVER,
            SHUTDOWN);

    assertThat(outcome.out())
        .contains("\"id\":7,\"error\":{\"code\":-32601")
        .contains("\"id\":8,\"error\":")
        .contains("\"id\":3,\"result\":null");
    assertThat(outcome.exitCode()).isZero();
  }

  @Test
  void answersTheRequestAfterALongMessageThatItGivesUpOn() {
    String deep = "[".repeat(20_000) + "]".repeat(20_000);
    Outcome outcome =
        serve(
            INITIALIZE,
            "'id':7,'method':'textDocument/hover','params':" + deep,
            HOVER,
            "'method':?," + " ".repeat(20_000),
            SHUTDOWN);

    assertThat(outcome.out())
        .contains("\"id\":7,\"error\":{\"code\":-32700")
        .contains("\"id\":3,\"result\":null");
    assertThat(outcome.exitCode()).isZero();
  }
}
