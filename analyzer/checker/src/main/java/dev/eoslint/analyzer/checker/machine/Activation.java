package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stack frame of one simulated call of a method or lambda: its local variables, its {@code
 * this}, and the {@code return}, {@code break} or {@code continue} that is under way.
 */
final class Activation {
  final Map<String, Val> variables;
  final Val self;

  /** Whether conditions that cannot be computed are searched. Otherwise both arms run. */
  final boolean searched;

  /** Whether it is a transition of a loaded entity, whose conditions are all searched. */
  boolean changesStatus;

  @Nullable String exit;
  Val exitValue = Val.NULL;

  /** What an arm that may not have been taken has returned. */
  @Nullable Val perhapsReturned;

  /** The condition under which it has. */
  Data returnCondition = Data.named("return");

  Activation(Map<String, Val> variables, Val self, boolean searched) {
    this.variables = variables;
    this.self = self;
    this.searched = searched;
  }
}
