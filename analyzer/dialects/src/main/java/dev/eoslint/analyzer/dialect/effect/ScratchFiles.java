package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes local files that hold data for one attempt only. */
final class ScratchFiles {

  private ScratchFiles() {}

  /** Returns whether a call writes a local file whose name is new in each attempt. */
  static boolean hasNewName(Invocation call, List<AbstractValue> name) {
    return isLocal(call) && ValueOrigins.ofAll(name, call.state()).changesOnRetry();
  }

  /**
   * Returns whether a call writes the file in a local variable, and its method deletes that file
   * further down. A retry then finds it only if the first attempt stopped in between.
   */
  static boolean isDeletedLater(Invocation call) {
    List<MethodSymbol> entered = call.frame().entered();
    if (!isLocal(call) || entered.isEmpty()) {
      return false;
    }
    MethodSymbol method = entered.get(entered.size() - 1);
    List<LocalSymbol> written =
        method
            .partsOf(Expression.class)
            .filter(code -> code.expression().site().equals(call.site()))
            .flatMap(code -> code.arguments().limit(1))
            .flatMap(file -> localOf(file).stream())
            .toList();
    return method
        .partsOf(Expression.Call.class)
        .filter(later -> later.expression().site().compareTo(call.site()) > 0)
        .filter(later ->
            later.expression().methodName().filter(LibraryName.FILE_DELETION::matches).isPresent())
        .flatMap(later -> Stream.concat(later.receiver().stream(), later.arguments()))
        .flatMap(file -> localOf(file).stream())
        .anyMatch(written::contains);
  }

  private static Optional<LocalSymbol> localOf(TypedExpression file) {
    boolean converts = file.expression().isCallOf("toPath") || file.expression().isCallOf("toFile");
    return converts ? file.receiver().flatMap(TypedExpression::local) : file.local();
  }

  private static boolean isLocal(Invocation call) {
    return LibraryName.LOCAL_FILE_API.matches(call.typeName());
  }
}
