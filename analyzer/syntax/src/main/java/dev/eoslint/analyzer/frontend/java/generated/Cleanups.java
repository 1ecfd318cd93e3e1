package dev.eoslint.analyzer.frontend.java.generated;

import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lombok's {@code @Cleanup}, which makes a variable the resource of a {@code try} around the rest
 * of its block.
 */
public final class Cleanups {
  private Cleanups() {}

  /** Returns the statements of {@code block} with that {@code try} written out. */
  public static List<Statement> expanded(List<Statement> statements, Site block) {
    for (int index = 0; index < statements.size(); index++) {
      if (statements.get(index) instanceof Statement.LocalVariables resource
          && isClosed(resource)) {
        Site rest =
            new Site(
                block.file(),
                resource.site().startLine(),
                resource.site().startColumn(),
                block.endLine(),
                block.endColumn());
        List<Statement> body = expanded(statements.subList(index + 1, statements.size()), block);
        Statement attempt =
            new Statement.Try(
                rest,
                List.of(resource),
                new Statement.Block(rest, body),
                List.of(),
                Optional.empty());
        return Stream.concat(statements.stream().limit(index), Stream.of(attempt)).toList();
      }
    }
    return statements;
  }

  private static boolean isClosed(Statement.LocalVariables locals) {
    return locals.variables().get(0).annotations().stream()
        .anyMatch(each -> each.simpleName().equals("Cleanup") && each.members().isEmpty());
  }
}
