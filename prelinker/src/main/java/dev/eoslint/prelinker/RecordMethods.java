package dev.eoslint.prelinker;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Writes {@code equals} and {@code hashCode} of a record as {@link Record} specifies them. */
final class RecordMethods {

  private static final Type OBJECTS = Type.getType(Objects.class);
  private static final Method EQUALS = Method.getMethod("boolean equals(Object, Object)");
  private static final Method HASH_CODE = Method.getMethod("int hashCode(Object)");

  /** The one of {@code ObjectMethods}, so that hash tables keep their order. */
  private static final int MULTIPLIER = 31;

  private final Type record;
  private final List<Handle> components;
  private final GeneratorAdapter code;

  private RecordMethods(MethodNode method, InvokeDynamicInsnNode call) {
    this.record = (Type) call.bsmArgs[0];
    this.components = Arrays.stream(call.bsmArgs).skip(2).map(Handle.class::cast).toList();
    this.code = new GeneratorAdapter(method, method.access, method.name, method.desc);
  }

  /** Returns whether {@code call} is all that one of the two methods does. */
  static boolean canReplace(InvokeDynamicInsnNode call) {
    return call.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")
        && !call.name.equals("toString");
  }

  /** Gives {@code method} a body that does what {@code call} did. */
  static void replace(MethodNode method, InvokeDynamicInsnNode call) {
    method.instructions.clear();
    method.localVariables.clear();
    RecordMethods writer = new RecordMethods(method, call);
    if (call.name.equals("equals")) {
      writer.writeEquals();
    } else {
      writer.writeHashCode();
    }
  }

  private void writeEquals() {
    Label same = code.newLabel();
    Label different = code.newLabel();
    code.loadThis();
    code.loadArg(0);
    code.ifCmp(record, GeneratorAdapter.EQ, same);
    code.loadArg(0);
    code.instanceOf(record);
    code.ifZCmp(GeneratorAdapter.EQ, different);
    components.forEach(component -> compare(component, different));
    returnAt(same, true);
    returnAt(different, false);
  }

  private void compare(Handle component, Label different) {
    code.loadThis();
    read(component);
    code.loadArg(0);
    code.checkCast(record);
    read(component);
    if (isInt(component)) {
      code.ifICmp(GeneratorAdapter.NE, different);
    } else {
      code.invokeStatic(OBJECTS, EQUALS);
      code.ifZCmp(GeneratorAdapter.EQ, different);
    }
  }

  private void returnAt(Label label, boolean result) {
    code.mark(label);
    code.getDelegate().visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    code.push(result);
    code.returnValue();
  }

  private void writeHashCode() {
    code.push(0);
    for (Handle component : components) {
      code.push(MULTIPLIER);
      code.math(GeneratorAdapter.MUL, Type.INT_TYPE);
      code.loadThis();
      read(component);
      if (!isInt(component)) {
        code.invokeStatic(OBJECTS, HASH_CODE);
      }
      code.math(GeneratorAdapter.ADD, Type.INT_TYPE);
    }
    code.returnValue();
  }

  /** An int is its own hash code; other primitives are compared and hashed by their wrappers. */
  private void read(Handle component) {
    Type type = Type.getType(component.getDesc());
    code.getField(record, component.getName(), type);
    if (!isInt(component)) {
      code.valueOf(type);
    }
  }

  private static boolean isInt(Handle component) {
    return Type.getType(component.getDesc()).equals(Type.INT_TYPE);
  }
}
