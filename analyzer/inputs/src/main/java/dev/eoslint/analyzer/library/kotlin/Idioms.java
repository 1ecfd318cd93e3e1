package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Rewrites short sequences of instructions to those that Java's compiler makes for the same thing.
 */
final class Idioms {
  private static final String CAPTURED_VARIABLE = "kotlin/jvm/internal/Ref$";
  private static final Set<String> WRAPPERS_OF_RESULT =
      Set.of("constructor-impl", "box-impl", "unbox-impl", "createFailure");

  private static final Set<String> RESUMABLE =
      Set.of(
          "kotlin/coroutines/SafeContinuation", "kotlinx/coroutines/CancellableContinuationImpl");

  private Idioms() {}

  /** Rewrites what the other rewrites must not see. */
  static void before(MethodNode method) {
    method.tryCatchBlocks.removeIf(Idioms::onlyRecordsCause);
    // A function stands for the wrapper that makes it an object of a Java interface.
    Allocations.replaceConstructors(
        method, name -> name.contains("$sam$"), call -> Code.remove(method, call));
    Allocations.replaceConstructors(
        method,
        "kotlin/Pair"::equals,
        call ->
            Code.replace(
                method,
                call,
                new MethodInsnNode(
                    INVOKESTATIC,
                    "kotlin/TuplesKt",
                    "to",
                    call.desc.replace(")V", ")Lkotlin/Pair;"))));
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof FieldInsnNode field) {
        rewrite(field, method);
      } else if (each instanceof MethodInsnNode call
          && call.owner.equals("kotlin/coroutines/jvm/internal/Boxing")) {
        call.owner = Type.getReturnType(call.desc).getInternalName();
        call.name = "valueOf";
      } else if (each instanceof MethodInsnNode call
          && call.name.equals("resumeWith")
          && Code.isCall(Code.previous(Code.previous(call)), "kotlin/ResultKt", "createFailure")) {
        call.name = "resumeWithException";
      } else if (Code.isCall(each, "kotlin/coroutines/intrinsics/IntrinsicsKt", "intercepted")) {
        Code.remove(method, each);
      } else if (each instanceof MethodInsnNode call && RESUMABLE.contains(call.owner)) {
        asFuture(call, method);
      }
    }
  }

  /** Rewrites what the other rewrites have left. */
  static void after(MethodNode method) {
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof MethodInsnNode call
          && call.owner.startsWith(Constants.RESULT)
          && WRAPPERS_OF_RESULT.contains(call.name)) {
        Code.remove(method, call);
      } else if (each instanceof TypeInsnNode cast
          && cast.getOpcode() == CHECKCAST
          && cast.desc.equals(Constants.RESULT)) {
        Code.remove(method, cast);
      }
    }
  }

  /**
   * Leaves the copies of a {@code finally} block where the compiler has put them. The decompiler
   * fails on some in the attempt to merge them.
   */
  static void catchInsteadOfFinally(MethodNode method) {
    method.tryCatchBlocks.removeIf(block ->
        block.type == null
            ? Code.next(block.start).equals(Code.next(block.handler))
            : onlyRecordsCause(block));
    method.tryCatchBlocks.forEach(
        block -> block.type = Objects.requireNonNullElse(block.type, "java/lang/Throwable"));
  }

  /** {@code use} catches a failure only to attach one of {@code close} to it. */
  private static boolean onlyRecordsCause(TryCatchBlockNode block) {
    List<AbstractInsnNode> handler =
        Stream.iterate(Code.next(block.handler), Code::next).limit(9).toList();
    return block.type != null
        && handler.stream()
            .limit(5)
            .map(AbstractInsnNode::getOpcode)
            .toList()
            .equals(List.of(ASTORE, ALOAD, ASTORE, ALOAD, ATHROW))
        && handler.stream()
            .anyMatch(
                each -> each instanceof MethodInsnNode call && call.name.equals("closeFinally"));
  }

  private static void rewrite(FieldInsnNode field, MethodNode method) {
    if (field.owner.equals("kotlin/Unit") || field.owner.equals(Constants.RESULT)) {
      Code.replace(method, field, new InsnNode(ACONST_NULL));
    } else if (field.owner.startsWith(CAPTURED_VARIABLE) && field.name.equals("element")) {
      boolean reads = field.getOpcode() == GETFIELD;
      Code.replace(
          method,
          field,
          new MethodInsnNode(
              INVOKEVIRTUAL,
              field.owner,
              reads ? "get" : "set",
              reads ? "()" + field.desc : "(" + field.desc + ")V"));
    }
  }

  /** The continuation of {@code suspendCoroutine} becomes a future, which needs no setting up. */
  private static void asFuture(MethodInsnNode call, MethodNode method) {
    if (call.name.equals("<init>")) {
      Stream.of(Type.getArgumentTypes(call.desc))
          .forEach(argument -> method.instructions.insertBefore(call, Code.pop(1)));
      call.desc = "()V";
    } else if (call.name.equals("initCancellability")) {
      Code.replace(method, call, Code.pop(1));
    }
  }
}
