package dev.eoslint.desugar;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Writes out the implicit {@code equals} or {@code hashCode} of a record. Hash codes are those of
 * the JDK, so hash tables have the same order with and without this step.
 */
final class RecordMethod {
  private static final Type OBJECTS = Type.getType(Objects.class);

  private final MethodNode method;
  private final GeneratorAdapter code;
  private final Type record;
  private final List<Handle> components;

  RecordMethod(MethodNode method, InvokeDynamicInsnNode site) {
    this.method = method;
    this.code = new GeneratorAdapter(method, method.access, method.name, method.desc);
    this.record = (Type) site.bsmArgs[0];
    this.components = Stream.of(site.bsmArgs).skip(2).map(Handle.class::cast).toList();
  }

  static boolean canReplace(InvokeDynamicInsnNode site) {
    return site.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")
        && (site.name.equals("equals") || site.name.equals("hashCode"));
  }

  void replaceBody() {
    method.instructions.clear();
    method.localVariables = null;
    if (method.name.equals("equals")) {
      writeEquals();
    } else {
      writeHashCode();
    }
  }

  private void writeEquals() {
    Label equal = new Label();
    Label different = new Label();
    code.loadThis();
    code.loadArg(0);
    code.ifCmp(record, GeneratorAdapter.EQ, equal);
    code.loadArg(0);
    code.instanceOf(record);
    code.ifZCmp(GeneratorAdapter.EQ, different);
    for (Handle component : components) {
      code.loadThis();
      read(component);
      code.loadArg(0);
      code.checkCast(record);
      read(component);
      if (isInt(component)) {
        code.ifICmp(GeneratorAdapter.NE, different);
      } else {
        code.invokeStatic(OBJECTS, Method.getMethod("boolean equals(Object, Object)"));
        code.ifZCmp(GeneratorAdapter.EQ, different);
      }
    }
    returnAt(equal, true);
    returnAt(different, false);
  }

  private void writeHashCode() {
    code.push(0);
    for (Handle component : components) {
      code.push(31);
      code.visitInsn(Opcodes.IMUL);
      code.loadThis();
      read(component);
      if (!isInt(component)) {
        code.invokeStatic(OBJECTS, Method.getMethod("int hashCode(Object)"));
      }
      code.visitInsn(Opcodes.IADD);
    }
    code.returnValue();
  }

  /** Primitives other than {@code int} are boxed, since a record treats them as their boxes do. */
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

  private void returnAt(Label label, boolean result) {
    code.mark(label);
    method.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    code.push(result);
    code.returnValue();
  }
}
