package dev.eoslint.desugar;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Generates one class for the lambdas of a type that have the same {@link Shape}. An instance holds
 * the captured values and the number of its lambda, on which the interface method switches. A class
 * for each lambda would take more space in the jar, and more time to load.
 */
final class ClosureClass {
  private static final Type OBJECT = Type.getType(Object.class);

  private final Type self;
  private final Shape shape;

  /** The captured values, and last the number of the lambda. */
  private final Type[] fields;

  private final Method constructor;
  private final Method factory;
  private final List<InvokeDynamicInsnNode> sites = new ArrayList<>();

  /** A functional interface with its method, and the captured types with references erased. */
  record Shape(Type implemented, Method method, List<Type> captured) {
    static Shape of(InvokeDynamicInsnNode site) {
      return new Shape(
          Type.getReturnType(site.desc),
          new Method(site.name, ((Type) site.bsmArgs[0]).getDescriptor()),
          Stream.of(Type.getArgumentTypes(site.desc))
              .map(type -> isPrimitive(type) ? type : OBJECT)
              .toList());
    }
  }

  ClosureClass(String name, Shape shape) {
    this.self = Type.getObjectType(name);
    this.shape = shape;
    this.fields =
        Stream.concat(shape.captured().stream(), Stream.of(Type.INT_TYPE)).toArray(Type[]::new);
    this.constructor = new Method("<init>", Type.VOID_TYPE, fields);
    this.factory = new Method("$new", shape.implemented(), fields);
  }

  /**
   * A lambda that captures nothing is allocated only once, and stays. So does one that is
   * serializable or needs bridge methods, which has another bootstrap.
   */
  static boolean canReplace(InvokeDynamicInsnNode site) {
    return site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && site.bsm.getName().equals("metafactory")
        && Type.getArgumentCount(site.desc) > 0;
  }

  /** Takes over a lambda, and returns the instructions that now create it. */
  InsnList add(InvokeDynamicInsnNode site) {
    InsnList creation = new InsnList();
    creation.add(new IntInsnNode(Opcodes.SIPUSH, sites.size()));
    creation.add(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC,
            self.getInternalName(),
            factory.getName(),
            factory.getDescriptor()));
    sites.add(site);
    return creation;
  }

  ClassNode generate(int version) {
    ClassNode type = new ClassNode();
    type.visit(
        version,
        Opcodes.ACC_FINAL | Opcodes.ACC_SUPER | Opcodes.ACC_SYNTHETIC,
        self.getInternalName(),
        null,
        OBJECT.getInternalName(),
        new String[] {shape.implemented().getInternalName()});
    addConstructor(type);
    addFactory(type);
    addInterfaceMethod(type);
    return type;
  }

  private void addConstructor(ClassNode type) {
    GeneratorAdapter code =
        new GeneratorAdapter(Opcodes.ACC_PRIVATE, constructor, null, null, type);
    code.loadThis();
    code.invokeConstructor(OBJECT, new Method("<init>", "()V"));
    for (int index = 0; index < fields.length; index++) {
      type.visitField(Opcodes.ACC_FINAL, field(index), fields[index].getDescriptor(), null, null);
      code.loadThis();
      code.loadArg(index);
      code.putField(self, field(index), fields[index]);
    }
    code.returnValue();
  }

  private void addFactory(ClassNode type) {
    GeneratorAdapter code = new GeneratorAdapter(Opcodes.ACC_STATIC, factory, null, null, type);
    code.newInstance(self);
    code.dup();
    code.loadArgs();
    code.invokeConstructor(self, constructor);
    code.returnValue();
  }

  private void addInterfaceMethod(ClassNode type) {
    GeneratorAdapter code =
        new GeneratorAdapter(Opcodes.ACC_PUBLIC, shape.method(), null, null, type);
    Label[] cases = Stream.generate(Label::new).limit(sites.size()).toArray(Label[]::new);
    loadField(code, fields.length - 1);
    code.visitTableSwitchInsn(0, cases.length - 1, cases[0], cases);
    for (int number = 0; number < cases.length; number++) {
      code.mark(cases[number]);
      code.getDelegate().visitFrame(Opcodes.F_SAME, 0, null, 0, null);
      callBody(code, sites.get(number));
      code.returnValue();
    }
  }

  /** Adapts arguments and result as {@link java.lang.invoke.LambdaMetafactory} specifies. */
  private void callBody(GeneratorAdapter code, InvokeDynamicInsnNode site) {
    Handle body = (Handle) site.bsmArgs[1];
    List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(body.getDesc())));
    if (body.getTag() != Opcodes.H_INVOKESTATIC) {
      parameters.add(0, Type.getObjectType(body.getOwner()));
    }
    int captured = shape.captured().size();
    for (int index = 0; index < captured; index++) {
      loadField(code, index);
      convert(code, fields[index], parameters.get(index));
    }
    Type[] erased = shape.method().getArgumentTypes();
    Type[] instantiated = ((Type) site.bsmArgs[2]).getArgumentTypes();
    for (int index = 0; index < erased.length; index++) {
      code.loadArg(index);
      convert(code, erased[index], instantiated[index]);
      convert(code, instantiated[index], parameters.get(captured + index));
    }
    code.visitMethodInsn(
        opcodeOf(body), body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
    convert(code, Type.getReturnType(body.getDesc()), shape.method().getReturnType());
  }

  private static int opcodeOf(Handle body) {
    return switch (body.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
      case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
      // javac wraps a constructor that captures, and a method of super, in a method of its own.
      default -> throw new IllegalArgumentException("Cannot desugar a lambda that calls " + body);
    };
  }

  private static void convert(GeneratorAdapter code, Type from, Type to) {
    if (from.equals(to) || to.equals(Type.VOID_TYPE)) {
      return;
    }
    if (isPrimitive(from) && isPrimitive(to)) {
      code.cast(from, to);
    } else if (isPrimitive(from)) {
      code.valueOf(from);
    } else if (!isPrimitive(to)) {
      code.checkCast(to);
    } else if (from.equals(Type.getType(Character.class))) {
      // ASM unboxes to a number through Number, which Character is not.
      code.unbox(Type.CHAR_TYPE);
      code.cast(Type.CHAR_TYPE, to);
    } else {
      code.unbox(to);
    }
  }

  private void loadField(GeneratorAdapter code, int index) {
    code.loadThis();
    code.getField(self, field(index), fields[index]);
  }

  private static boolean isPrimitive(Type type) {
    return type.getSort() < Type.ARRAY;
  }

  private static String field(int index) {
    return "field" + index;
  }
}
