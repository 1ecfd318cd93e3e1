package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.state.ProtocolStates;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;

/**
 * Carries path conditions from a boolean argument to the callee's parameter, so that its
 * correlation with a client's typestate survives the call. {@code finish(begun)} is then understood
 * like an inline {@code if (begun) commit();}.
 */
final class PassedFlags {
  private PassedFlags() {}

  /** Notes the flags among the arguments of the call at {@code site}. */
  static void offer(
      List<Expression> arguments, Site site, Interpreter interpreter, ExecutionContext at) {
    for (int index = 0; index < arguments.size(); index++) {
      Expression argument = arguments.get(index);
      if (argument.variableName().isPresent()
          && hasClient(at.state())
          && interpreter.declaredType(argument, at).filter(it -> it.is("boolean")).isPresent()) {
        Flag passed = at.state().localFlag(nameOf(index, site));
        for (TestedFlags.Test test : TestedFlags.tests(argument, at)) {
          at.state().protocol().copyFlag(test.flag(), passed, test.negated());
          at.state().protocol().noteCopy(passed, new Flag.Copy(test.flag(), test.negated()));
        }
      }
    }
  }

  /** Gives them to the parameters of {@code callee}, which {@code at} has just entered. */
  static void take(MethodSymbol callee, Locals caller, ExecutionContext at) {
    List<CallStep> path = at.frame().path();
    List<Variable> parameters = callee.declaration().parameters();
    for (int index = 0; index < parameters.size() && !path.isEmpty(); index++) {
      if (parameters.get(index).type().name().equals("boolean") && hasClient(at.state())) {
        Flag passed =
            new Flag(caller.activation(), true, nameOf(index, path.get(path.size() - 1).site()));
        Flag parameter = at.state().localFlag(parameters.get(index).name());
        ProtocolStates protocol = at.state().protocol();
        protocol.moveFlag(passed, parameter, false);
        protocol.copyIn(passed).ifPresent(copy -> protocol.noteCopy(parameter, copy));
        at.state().forgetFlag(passed);
      }
    }
  }

  private static boolean hasClient(State state) {
    return state.protocol().hasClient();
  }

  private static String nameOf(int index, Site call) {
    return "argument " + index + " of " + call.startLine() + ":" + call.startColumn();
  }
}
