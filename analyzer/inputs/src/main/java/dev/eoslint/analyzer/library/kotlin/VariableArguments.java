package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ANEWARRAY;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ICONST_5;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.NOP;
import static org.objectweb.asm.Opcodes.SIPUSH;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Makes the variable arguments of a call stand in that call, as they do in the source. */
final class VariableArguments {
  private VariableArguments() {}

  /**
   * Kotlin keeps their array in a variable while it fills it, and copies an array that is spread.
   */
  static void keepOnStack(MethodNode method) {
    for (AbstractInsnNode each : Code.of(method)) {
      if (each.getOpcode() == ANEWARRAY
          && Code.next(each) instanceof VarInsnNode store
          && store.getOpcode() == ASTORE) {
        fillOnStack(store, sizeOf(each), method);
      } else if (Code.isCall(each, "java/util/Arrays", "copyOf")
          && Code.previous(each).getOpcode() == Opcodes.ARRAYLENGTH) {
        Code.replace(method, Code.previous(each), Code.pop(1));
        Code.remove(method, each);
      }
    }
  }

  /** Returns the size of a new array; -1 if it is not constant. */
  private static int sizeOf(AbstractInsnNode array) {
    AbstractInsnNode size = Code.previous(array);
    if (size instanceof IntInsnNode number) {
      return number.operand;
    }
    return size.getOpcode() >= ICONST_0 && size.getOpcode() <= ICONST_5
        ? size.getOpcode() - ICONST_0
        : -1;
  }

  private static void fillOnStack(VarInsnNode store, int size, MethodNode method) {
    List<AbstractInsnNode> loads =
        Stream.iterate(Code.next(store), each -> each.getOpcode() != NOP, Code::next)
            .filter(each -> Code.loads(each, store.var))
            .limit(size + 1L)
            .toList();
    boolean filledInOrder =
        size > 0
            && loads.size() == size + 1
            && loads.get(0).equals(Code.next(store))
            && loads.stream().skip(1).allMatch(load -> Code.previous(load).getOpcode() == AASTORE);
    if (filledInOrder) {
      loads.subList(0, size).forEach(load -> Code.replace(method, load, new InsnNode(DUP)));
      Code.replace(method, loads.get(size), new InsnNode(DUP), new VarInsnNode(ASTORE, store.var));
      Code.remove(method, store);
    }
  }

  /**
   * Works out the elements of an array first if one of them takes statements, as {@code ?:} does.
   * Java can then write the array in one expression.
   */
  static void fillAtOnce(MethodNode method) {
    Map<AbstractInsnNode, Frame<SourceValue>> frames = Code.creations(method);
    Map<AbstractInsnNode, List<AbstractInsnNode>> storesByArray = new LinkedHashMap<>();
    for (AbstractInsnNode each : Code.of(method)) {
      Frame<SourceValue> frame = frames.get(each);
      if (each.getOpcode() == AASTORE
          && frame != null
          && frame.getStackSize() > 3
          && Code.operand(frame, 2).equals(Code.operand(frame, 3))) {
        Code.operand(frame, 2)
            .insns
            .forEach(
                array -> storesByArray.computeIfAbsent(array, any -> new ArrayList<>()).add(each));
      }
    }
    storesByArray.forEach((array, stores) -> {
      if (array instanceof TypeInsnNode creation
          && creation.getOpcode() == ANEWARRAY
          && sizeOf(array) == stores.size()
          && Allocations.hasStatements(array, stores.get(stores.size() - 1))) {
        fillAfter(creation, stores, method);
      }
    });
  }

  private static void fillAfter(
      TypeInsnNode array, List<AbstractInsnNode> stores, MethodNode method) {
    InsnList code =
        Code.list(
            Code.pop(1),
            new IntInsnNode(SIPUSH, stores.size()),
            new TypeInsnNode(ANEWARRAY, array.desc));
    for (int index = 0; index < stores.size(); index++) {
      int slot = Code.newSlot(method, Type.getObjectType(array.desc));
      method.instructions.insertBefore(
          stores.get(index), Code.list(new VarInsnNode(ASTORE, slot), Code.pop(1), Code.pop(1)));
      code.add(
          Code.list(
              new InsnNode(DUP),
              new IntInsnNode(SIPUSH, index),
              new VarInsnNode(ALOAD, slot),
              new InsnNode(AASTORE)));
    }
    method.instructions.insert(stores.get(stores.size() - 1), code);
    stores.forEach(method.instructions::remove);
    Code.replace(method, array, Code.pop(1), new InsnNode(ACONST_NULL));
  }

  /**
   * Takes a new array at the end of a library's parameters for variable arguments. The decompiler
   * does so only if it has the library, and the result must not depend on that.
   */
  static void spread(MethodNode method, Predicate<String> isKnown) {
    for (MethodInsnNode call : Code.calls(method)) {
      Type[] parameters = Type.getArgumentTypes(call.desc);
      AbstractInsnNode last = Code.previous(call);
      if (parameters.length == 0
          || parameters[parameters.length - 1].getSort() != Type.ARRAY
          || call.owner.startsWith("java/")
          || call.owner.equals(LibraryCalls.OWNER)
          || isKnown.test(call.owner)) {
        continue;
      }
      String array = parameters[parameters.length - 1].getDescriptor();
      if (last.getOpcode() == ANEWARRAY && sizeOf(last) == 0) {
        Code.remove(method, Code.previous(last), last);
        call.desc =
            Type.getMethodDescriptor(
                Type.getReturnType(call.desc), Arrays.copyOf(parameters, parameters.length - 1));
      } else if (last.getOpcode() == AASTORE) {
        method.instructions.insertBefore(
            call,
            new MethodInsnNode(
                INVOKESTATIC, "kotlin/VariableArguments", "spread", "(" + array + ")" + array));
      }
    }
  }
}
