package dev.eoslint.desugar;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Generates one class for the lambdas of a nest that have the same {@link Shape}. An instance holds
 * the captured values and the number of its lambda, on which the interface methods switch. A class
 * for each lambda would take more space in the jar, and more time to load.
 */
final class ClosureClass {

  private static final Type OBJECT = Type.getType(Object.class);
  private static final Type OBJECTS = Type.getType(Object[].class);
  private static final String CONSTANTS = "constants";

  /** One class can implement all of these, since no two have default methods in common. */
  private static final Pattern COMPATIBLE =
      Pattern.compile("java/(util/function/\\w+|util/Comparator|lang/Runnable)");

  private final Type self;
  private final Shape shape;

  /** The captured values, and last the number of the lambda. */
  private final Type[] fields;

  private final Method constructor;
  private final List<InvokeDynamicInsnNode> sites = new ArrayList<>();

  /**
   * What the lambdas of one class have in common.
   *
   * @param alone their interface, if it may not go with others
   * @param captured the types of the fields, with references erased. Lambdas with few references
   *     share one shape, as their objects would have the same size anyway
   */
  record Shape(Optional<Type> alone, List<Type> captured) {

    static Shape of(InvokeDynamicInsnNode site) {
      List<Type> captured = new ArrayList<>();
      for (Type type : Type.getArgumentTypes(site.desc)) {
        captured.add(isPrimitive(type) ? type : OBJECT);
      }
      while (captured.isEmpty() || captured.size() % 2 != 0) {
        captured.add(OBJECT);
      }
      return new Shape(
          Optional.of(Type.getReturnType(site.desc))
              .filter(type -> !COMPATIBLE.matcher(type.getInternalName()).matches()),
          captured);
    }
  }

  ClosureClass(String name, Shape shape) {
    this.self = Type.getObjectType(name);
    this.shape = shape;
    this.fields =
        Stream.concat(shape.captured().stream(), Stream.of(Type.INT_TYPE)).toArray(Type[]::new);
    this.constructor = new Method("<init>", Type.VOID_TYPE, fields);
  }

  /**
   * Returns whether a call site is a plain lambda. One that is serializable or needs bridge methods
   * has another bootstrap method, and stays as it is.
   */
  static boolean canReplace(InvokeDynamicInsnNode site) {
    return site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && site.bsm.getName().equals("metafactory");
  }

  /** Takes over a lambda, and returns the instructions that now create it. */
  InsnList add(InvokeDynamicInsnNode site) {
    int captured = Type.getArgumentCount(site.desc);
    InsnList creation = new InsnList();
    if (captured == 0) {
      creation.add(
          new FieldInsnNode(
              Opcodes.GETSTATIC, self.getInternalName(), CONSTANTS, OBJECTS.getDescriptor()));
      creation.add(new IntInsnNode(Opcodes.SIPUSH, sites.size()));
      creation.add(new InsnNode(Opcodes.AALOAD));
    } else {
      for (int unused = captured; unused < shape.captured().size(); unused++) {
        creation.add(new InsnNode(Opcodes.ACONST_NULL));
      }
      creation.add(new IntInsnNode(Opcodes.SIPUSH, sites.size()));
      creation.add(
          new MethodInsnNode(
              Opcodes.INVOKESTATIC,
              self.getInternalName(),
              factory().getName(),
              factory().getDescriptor()));
    }
    sites.add(site);
    return creation;
  }

  /**
   * Returns the signature of the method that creates a lambda. Its result is an {@code Object},
   * which the verifier accepts for any interface without a cast.
   */
  private Method factory() {
    return new Method("of", OBJECT, fields);
  }

  ClassNode generate(int version) {
    ClassNode type = new ClassNode();
    type.visit(
        version,
        Opcodes.ACC_FINAL | Opcodes.ACC_SUPER | Opcodes.ACC_SYNTHETIC,
        self.getInternalName(),
        null,
        OBJECT.getInternalName(),
        sites.stream()
            .map(site -> Type.getReturnType(site.desc).getInternalName())
            .distinct()
            .toArray(String[]::new));
    addConstructor(type);
    addFactory(type);
    if (sites.stream().anyMatch(site -> Type.getArgumentCount(site.desc) == 0)) {
      addConstants(type);
    }
    sites.stream()
        .map(ClosureClass::methodOf)
        .distinct()
        .forEach(method -> addInterfaceMethod(type, method));
    return type;
  }

  private static Method methodOf(InvokeDynamicInsnNode site) {
    return new Method(site.name, ((Type) site.bsmArgs[0]).getDescriptor());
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
    GeneratorAdapter code = new GeneratorAdapter(Opcodes.ACC_STATIC, factory(), null, null, type);
    code.newInstance(self);
    code.dup();
    code.loadArgs();
    code.invokeConstructor(self, constructor);
    code.returnValue();
  }

  /**
   * Makes one instance for each number, since a lambda that captures nothing stays the same object.
   */
  private void addConstants(ClassNode type) {
    type.visitField(
        Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, CONSTANTS, OBJECTS.getDescriptor(), null, null);
    GeneratorAdapter code =
        new GeneratorAdapter(Opcodes.ACC_STATIC, new Method("<clinit>", "()V"), null, null, type);
    code.push(sites.size());
    code.newArray(OBJECT);
    for (int number = 0; number < sites.size(); number++) {
      if (Type.getArgumentCount(sites.get(number).desc) == 0) {
        code.dup();
        code.push(number);
        shape.captured().forEach(_ -> code.visitInsn(Opcodes.ACONST_NULL));
        code.push(number);
        code.invokeStatic(self, factory());
        code.arrayStore(OBJECT);
      }
    }
    code.putStatic(self, CONSTANTS, OBJECTS);
    code.returnValue();
  }

  private void addInterfaceMethod(ClassNode type, Method method) {
    GeneratorAdapter code = new GeneratorAdapter(Opcodes.ACC_PUBLIC, method, null, null, type);
    int[] numbers =
        IntStream.range(0, sites.size())
            .filter(number -> methodOf(sites.get(number)).equals(method))
            .toArray();
    Label[] cases = Stream.generate(Label::new).limit(numbers.length).toArray(Label[]::new);
    if (numbers.length > 1) {
      loadField(code, fields.length - 1);
      code.visitLookupSwitchInsn(cases[0], numbers, cases);
    }
    for (int index = 0; index < numbers.length; index++) {
      if (numbers.length > 1) {
        code.mark(cases[index]);
        code.getDelegate().visitFrame(Opcodes.F_SAME, 0, null, 0, null);
      }
      callBody(code, sites.get(numbers[index]));
      code.returnValue();
    }
  }

  /** Adapts arguments and result as {@link java.lang.invoke.LambdaMetafactory} specifies. */
  private void callBody(GeneratorAdapter code, InvokeDynamicInsnNode site) {
    Handle body = (Handle) site.bsmArgs[1];
    List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(body.getDesc())));
    Type owner = Type.getObjectType(body.getOwner());
    boolean creates = body.getTag() == Opcodes.H_NEWINVOKESPECIAL;
    if (creates) {
      code.newInstance(owner);
      code.dup();
    } else if (body.getTag() != Opcodes.H_INVOKESTATIC) {
      parameters.add(0, owner);
    }
    int captured = Type.getArgumentCount(site.desc);
    for (int index = 0; index < captured; index++) {
      loadField(code, index);
      convert(code, fields[index], parameters.get(index));
    }
    Type[] erased = methodOf(site).getArgumentTypes();
    Type[] instantiated = ((Type) site.bsmArgs[2]).getArgumentTypes();
    for (int index = 0; index < erased.length; index++) {
      code.loadArg(index);
      convert(code, erased[index], instantiated[index]);
      convert(code, instantiated[index], parameters.get(captured + index));
    }
    code.visitMethodInsn(
        opcodeOf(body), body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
    convert(
        code, creates ? owner : Type.getReturnType(body.getDesc()), methodOf(site).getReturnType());
  }

  private static int opcodeOf(Handle body) {
    return switch (body.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
      case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
      case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
      // javac wraps a method of super in a method of its own.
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
