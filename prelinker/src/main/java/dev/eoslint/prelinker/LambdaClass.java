package dev.eoslint.prelinker;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import java.util.function.Consumer;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The class of one lambda. It is a nestmate of the code around it, whose private parts it uses. */
final class LambdaClass {

  /** What stands between the name of a nest's host and the number of a lambda in it. */
  static final String MARK = "$$Lambda";

  private static final String FACTORY = "create";
  private static final String FIELD = "captured";

  private final LambdaSite site;
  private final Type self;
  private final Type[] captured;
  private final Method constructor;
  private final ClassNode node = new ClassNode();

  /** Makes the class with the internal name {@code name}, in the nest of {@code host}. */
  LambdaClass(String name, LambdaSite site, ClassNode host) {
    this.site = site;
    this.self = Type.getObjectType(name);
    this.captured = site.factory().getArgumentTypes();
    this.constructor = new Method("<init>", Type.VOID_TYPE, captured);
    node.visit(
        host.version,
        ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC,
        name,
        null,
        Conversions.OBJECT.getInternalName(),
        new String[] {site.factory().getReturnType().getInternalName()});
    node.visitNestHost(host.name);
    add(ACC_PRIVATE, constructor, this::keepCaptured);
    add(ACC_STATIC, new Method(FACTORY, site.factory().getDescriptor()), this::create);
    add(ACC_PUBLIC, site.interfaceMethod(), this::forward);
  }

  ClassNode node() {
    return node;
  }

  /** Returns the instruction that makes the lambda of the captured values on the stack. */
  MethodInsnNode creation() {
    return new MethodInsnNode(INVOKESTATIC, node.name, FACTORY, site.factory().getDescriptor());
  }

  private void add(int access, Method method, Consumer<GeneratorAdapter> body) {
    GeneratorAdapter code = new GeneratorAdapter(access, method, null, null, node);
    body.accept(code);
    code.returnValue();
    code.endMethod();
  }

  private void keepCaptured(GeneratorAdapter code) {
    code.loadThis();
    code.invokeConstructor(Conversions.OBJECT, new Method("<init>", "()V"));
    for (int index = 0; index < captured.length; index++) {
      Type type = captured[index];
      node.visitField(ACC_PRIVATE | ACC_FINAL, FIELD + index, type.getDescriptor(), null, null);
      code.loadThis();
      code.loadArg(index);
      code.putField(self, FIELD + index, type);
    }
  }

  private void create(GeneratorAdapter code) {
    code.newInstance(self);
    code.dup();
    code.loadArgs();
    code.invokeConstructor(self, constructor);
  }

  private void forward(GeneratorAdapter code) {
    if (site.constructs()) {
      code.newInstance(site.owner());
      code.dup();
    }
    loadOperands(code);
    Handle target = site.implementation();
    code.visitMethodInsn(
        site.opcode(), target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
    Conversions.convert(code, site.result(), site.interfaceMethod().getReturnType());
  }

  private void loadOperands(GeneratorAdapter code) {
    for (int index = 0; index < captured.length; index++) {
      code.loadThis();
      code.getField(self, FIELD + index, captured[index]);
    }
    Type[] erased = site.interfaceMethod().getArgumentTypes();
    Type[] dynamic = site.dynamicType().getArgumentTypes();
    for (int index = 0; index < erased.length; index++) {
      code.loadArg(index);
      Conversions.convert(code, erased[index], dynamic[index]);
      Conversions.convert(code, dynamic[index], site.operands().get(captured.length + index));
    }
  }
}
