package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.IAND;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ICONST_5;
import static org.objectweb.asm.Opcodes.ICONST_M1;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/** Finds the values that are the same on every path to an instruction, as far as branches ask. */
final class Constants extends BasicInterpreter {
  static final String RESULT = "kotlin/Result";

  /** What is known of a reference. A {@code Result} is a failure or a success. */
  enum Reference {
    NULL,
    PRESENT,
    FAILURE,
    SUCCESS
  }

  /** A value with its {@link Integer} or {@link Reference}. */
  private static final class Known extends BasicValue {
    private final Object content;

    Known(Object content) {
      // Values are compared by their types, and this one must differ from any that is not known.
      super(content instanceof Integer ? Type.SHORT_TYPE : Type.getType(Known.class));
      this.content = content;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Known known && content.equals(known.content);
    }

    @Override
    public int hashCode() {
      return content.hashCode();
    }
  }

  private Constants() {
    super(ASM9);
  }

  static Map<AbstractInsnNode, Frame<BasicValue>> in(MethodNode method) {
    return Code.frames(method, new Analyzer<>(new Constants()));
  }

  /** Returns what is known of the value on top of the stack. */
  static Optional<Object> onTop(Frame<BasicValue> frame) {
    return frame.getStackSize() == 0 ? Optional.empty() : contentOf(Code.operand(frame, 0));
  }

  private static Optional<Object> contentOf(BasicValue value) {
    return value instanceof Known known ? Optional.of(known.content) : Optional.empty();
  }

  @Override
  public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
    int opcode = instruction.getOpcode();
    if (opcode == ACONST_NULL) {
      return new Known(Reference.NULL);
    } else if (opcode >= ICONST_M1 && opcode <= ICONST_5) {
      return new Known(opcode - ICONST_0);
    } else if (instruction instanceof IntInsnNode number) {
      return new Known(number.operand);
    } else if (instruction instanceof LdcInsnNode constant
        && constant.cst instanceof Integer number) {
      return new Known(number);
    }
    return super.newOperation(instruction);
  }

  @Override
  public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value)
      throws AnalyzerException {
    return instruction.getOpcode() == CHECKCAST ? value : super.unaryOperation(instruction, value);
  }

  @Override
  public BasicValue binaryOperation(AbstractInsnNode instruction, BasicValue left, BasicValue right)
      throws AnalyzerException {
    if (instruction.getOpcode() == IAND
        && contentOf(left).orElse(null) instanceof Integer mask
        && contentOf(right).orElse(null) instanceof Integer bit) {
      return new Known(mask & bit);
    }
    return super.binaryOperation(instruction, left, right);
  }

  @Override
  public BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> values)
      throws AnalyzerException {
    if (Code.isCall(instruction, "kotlin/ResultKt", "createFailure")) {
      return new Known(Reference.FAILURE);
    } else if (instruction instanceof MethodInsnNode call
        && call.owner.equals(RESULT)
        && values.size() == 1) {
      Optional<Known> answer =
          answer(call.name, contentOf(values.get(0)).orElse(null)).map(Known::new);
      if (answer.isPresent()) {
        return answer.get();
      }
    }
    return super.naryOperation(instruction, values);
  }

  private static Optional<Object> answer(String question, @Nullable Object result) {
    boolean failed = result == Reference.FAILURE;
    if (question.equals("constructor-impl")) {
      return Optional.of(failed ? Reference.FAILURE : Reference.SUCCESS);
    } else if (!failed && result != Reference.SUCCESS) {
      return Optional.empty();
    }
    return switch (question) {
      case "isFailure-impl" -> Optional.of(failed ? 1 : 0);
      case "isSuccess-impl" -> Optional.of(failed ? 0 : 1);
      case "exceptionOrNull-impl" -> Optional.of(failed ? Reference.PRESENT : Reference.NULL);
      default -> Optional.empty();
    };
  }

  @Override
  public BasicValue merge(BasicValue one, BasicValue other) {
    return one instanceof Known && one.equals(other)
        ? one
        : super.merge(newValue(one.getType()), newValue(other.getType()));
  }
}
