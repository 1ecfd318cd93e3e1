package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.HashMap;
import java.util.Map;

/**
 * The shared context of one run of {@link Lowering}: the interpreter's recording, the translators
 * for each kind of syntax, the fields and types met so far, and a limit on the work.
 */
final class Session {
  /** Contexts are lowered before they can be shared, so the work has a bound of its own. */
  private static final int MOST_WORK = 300_000;

  final Recording recording;
  final StepClassifier marks;
  final Summaries summaries;
  final Branches branches = new Branches(this);
  final Routines routines = new Routines(this);
  final Constructors constructors = new Constructors(this);
  final Statements statements = new Statements(this);
  final TryStatements tries = new TryStatements(this);
  final Switches switches = new Switches(this);
  final Expressions expressions = new Expressions(this);
  final Names names = new Names(this);
  final Calls calls = new Calls(this);
  final CheckedFailures checked = new CheckedFailures(this);
  final References references = new References(this);

  /** The declarations behind the names in the program. */
  final Map<Slot, FieldSymbol> fields = new HashMap<>();

  final Map<String, TypeSymbol> types = new HashMap<>();
  private int work;

  Session(Recording recording, StepClassifier marks) {
    this.recording = recording;
    this.marks = marks;
    this.summaries = new Summaries(marks.pollLoop());
  }

  void spend() {
    if (++work > MOST_WORK) {
      throw new Lowering.TooLarge();
    }
  }

  /** Returns a name for a label or a temporary, the same in each context so that code is shared. */
  static String nameAt(String purpose, Site site) {
    return purpose + "@" + site.startLine() + ":" + site.startColumn();
  }
}
