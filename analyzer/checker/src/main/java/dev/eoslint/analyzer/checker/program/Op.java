package dev.eoslint.analyzer.checker.program;

import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node of the simplified syntax tree that the model checker executes: an expression or a
 * statement, such as a call, an assignment or a loop. Every node has a value; that of a statement
 * is not used.
 */
public sealed interface Op {
  /** Does nothing, and is {@code null}. */
  Op NOTHING = new Constant(null);

  /** The label of the {@link Exit} that returns from a routine. */
  String RETURN = "return";

  /** A {@code Boolean}, a {@code Long}, {@code null}, or a string or enum constant by its text. */
  record Constant(@Nullable Object value) implements Op {}

  /** A value of which only is known what flows into it. Equal names mean the same computation. */
  record Unknown(String name, List<Op> operands) implements Op {}

  /** A local variable or parameter. One that nothing has assigned is unknown. */
  record Local(String name) implements Op {}

  /** The object whose code runs. The fields of enclosing instances are found through it. */
  record Self() implements Op {}

  /**
   * A field.
   *
   * @param owner {@link #NOTHING} for a static field
   * @param known the {@link Constant} that it always had when it was read, if any
   */
  record Field(Op owner, Slot slot, @Nullable Constant known) implements Op {}

  /**
   * Stores in a {@link Local} or a {@link Field}.
   *
   * @param counts whether it adds to a variable that outlives the innermost for-each loop or lambda
   *     around it, as a field does
   */
  record Assign(Site site, Op target, Op value, boolean counts) implements Op {}

  /** A binary operator of Java, {@code &&} and {@code ||} included, or {@code !} on the left. */
  record Operator(Site site, String operator, Op left, Op right) implements Op {}

  /**
   * {@code instanceof}, with the type named as by {@link Exceptions#nameOf}.
   *
   * @param ofProject whether the sources declare the type, and thus all its subtypes
   */
  record TypeTest(Op operand, String type, boolean ofProject) implements Op {}

  /** Runs its parts in order, and has the value of the last. */
  record Block(List<Op> parts) implements Op {}

  /** An {@code if}, a conditional expression, or one case of a switch. */
  record If(Branch branch, Op condition, Op then, Op otherwise) implements Op {}

  /**
   * A loop on a condition. Its jumps are exits from {@link Labeled} nodes in and around it.
   *
   * @param gathers whether it polls inside the poll loop, to fill a batch
   */
  record Loop(Branch branch, Op condition, Op body, Op update, boolean testsFirst, boolean gathers)
      implements Op {}

  /** A for-each loop. */
  record Each(Site site, String variable, Op elements, Op body) implements Op {}

  /** Has the value of the {@link Exit} with its label, or else that of its body. */
  record Labeled(String label, Op body) implements Op {}

  /** A {@code break}, {@code continue}, {@code yield} or {@code return}. */
  record Exit(Site site, String label, Op value) implements Op {}

  /** A {@code throw}. */
  record Throw(Site site, Op exception) implements Op {}

  /** A {@code try}. Each resource is a nested one whose cleanup closes it. */
  record Try(Op body, List<Catch> handlers, Op cleanup) implements Op {}

  /**
   * A handler.
   *
   * @param types named as by {@link Exceptions#nameOf}
   * @param aroundLoop whether its {@code try} holds the whole poll loop
   */
  record Catch(Site site, List<String> types, String variable, Op body, boolean aroundLoop) {}

  /** A lambda. A method reference is one with {@link Routine#spreads} set. */
  record Function(Routine routine) implements Op {}

  /**
   * Creates an object of a project class.
   *
   * @param types the qualified names of the class and of all its super types, the class first
   * @param constructor runs super constructors and field initializers too
   * @param captures whether its methods see the local variables around it
   */
  record New(
      Site site, List<String> types, List<Op> arguments, Routine constructor, boolean captures)
      implements Op {}

  /**
   * Calls a method of the project.
   *
   * @param receiver {@link #NOTHING} for a static method
   * @param targets the implementations that can run, at least one
   */
  record Invoke(Site site, Op receiver, List<Op> arguments, List<Routine> targets) implements Op {}

  /**
   * Calls a library, a function value or code that was not followed. An array is a list here: its
   * type is {@code []}, with the methods {@code of}, {@code get} and {@code set}.
   *
   * @param type the qualified name of the receiver's type; empty if it is not known
   * @param method {@code <init>} for a constructor
   * @param receiver {@code null} for a static method or a constructor
   * @param step what the call means for delivery
   * @param callbacks the code that was seen to run during the call, other than lambdas that are
   *     written as its arguments: methods of objects, and functions from elsewhere
   * @param detaches whether that code, or a function argument, was seen to run on another thread or
   *     at an unknown time
   * @param advice what the library does around the functions that it runs, outermost first
   */
  record Call(
      Site site,
      String type,
      String method,
      @Nullable Op receiver,
      List<Op> arguments,
      @Nullable Step step,
      List<Routine> callbacks,
      boolean detaches,
      List<AroundAdvice> advice,
      String simpleType)
      implements Op {
    public Call(
        Site site,
        String type,
        String method,
        @Nullable Op receiver,
        List<Op> arguments,
        @Nullable Step step,
        List<Routine> callbacks,
        boolean detaches,
        List<AroundAdvice> advice) {
      this(
          site,
          type,
          method,
          receiver,
          arguments,
          step,
          callbacks,
          detaches,
          advice,
          Words.afterLastDot(type));
    }
  }
}
