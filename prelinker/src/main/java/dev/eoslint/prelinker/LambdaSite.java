package dev.eoslint.prelinker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/**
 * A lambda or method reference, in the terms of {@link java.lang.invoke.LambdaMetafactory}.
 *
 * @param factory from the captured values to the functional interface
 * @param interfaceMethod the method of that interface, erased
 * @param implementation the method or constructor that does the work
 * @param dynamicType the type of the interface's method with its type arguments filled in
 */
record LambdaSite(Type factory, Method interfaceMethod, Handle implementation, Type dynamicType) {

  /** Returns the lambda that {@code call} makes; nothing for serializable ones and other calls. */
  static Optional<LambdaSite> of(InvokeDynamicInsnNode call) {
    if (!call.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        || !call.bsm.getName().equals("metafactory")) {
      return Optional.empty();
    }
    return Optional.of(
        new LambdaSite(
            Type.getMethodType(call.desc),
            new Method(call.name, ((Type) call.bsmArgs[0]).getDescriptor()),
            (Handle) call.bsmArgs[1],
            (Type) call.bsmArgs[2]));
  }

  /** Returns whether it refers to a constructor. */
  boolean constructs() {
    return implementation.getTag() == Opcodes.H_NEWINVOKESPECIAL;
  }

  /** Returns the class of the implementation. */
  Type owner() {
    return Type.getObjectType(implementation.getOwner());
  }

  /** Returns what the implementation takes: its receiver, if it has one, and its parameters. */
  List<Type> operands() {
    List<Type> operands = new ArrayList<>();
    if (!constructs() && implementation.getTag() != Opcodes.H_INVOKESTATIC) {
      operands.add(owner());
    }
    operands.addAll(List.of(Type.getArgumentTypes(implementation.getDesc())));
    return operands;
  }

  /** Returns what the implementation gives. */
  Type result() {
    return constructs() ? owner() : Type.getReturnType(implementation.getDesc());
  }

  /** Returns the instruction with which a nestmate calls the implementation. */
  int opcode() {
    return switch (implementation.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
      default -> implementation.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
    };
  }
}
