package dev.eoslint.analyzer.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShellCommandTest {

  private static List<ShellCommand> commands(String script) {
    return ShellCommand.in(new SourceText("a.sh", script));
  }

  @Test
  void partsCommandsAtLineEndsAndOperators() {
    assertThat(commands("a 'b' && c; d | e $# # f; g\nh \\"))
        .extracting(command -> String.join(" ", command.words()))
        .containsExactly("a b", "c", "d", "e $#", "h");
  }

  @Test
  void quotesAndHereDocumentsHoldNoCommands() {
    assertThat(commands("a \"b; \\\" c\" 'd\ne'\ncat <<-'END'\nf\n\tEND\nX=1 /bin/g"))
        .extracting(ShellCommand::program)
        .containsExactly("a", "cat", "g");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void joinsLinesBehindABackslash(String lineEnd) {
    assertThat(commands("\n  a \\\n  --b\n".replace("\n", lineEnd)))
        .containsExactly(new ShellCommand(List.of("a", "--b"), new Site("a.sh", 2, 3, 3, 6)));
  }
}
