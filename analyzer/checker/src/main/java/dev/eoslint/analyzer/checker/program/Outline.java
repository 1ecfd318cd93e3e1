package dev.eoslint.analyzer.checker.program;

/**
 * A summary that the model checker can run in place of a method that bears on no send, write or
 * commit, such as a mapper or validator. It keeps the search short: one opaque step replaces the
 * whole body.
 *
 * @param body fails in each way that the routine can, and returns a value that is made of {@link
 *     #OPERANDS}
 * @param changes whether the routine may change an object that it is given
 * @param creates whether its result may be a new object, which its caller can go on to fill
 * @param always whether the routine is never worth running, whatever it is given
 */
public record Outline(Op body, boolean changes, boolean creates, boolean always) {

  /** The variable that holds the receiver and the arguments as one value. */
  public static final String OPERANDS = "#operands";
}
