package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACC_BRIDGE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.PUTFIELD;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The class of a lambda, whose fields hold what it captures. They become the first parameters of a
 * static method.
 */
final class LambdaClass {
  private static final String RECEIVER = "receiver";

  private final ClassNode type;
  private final MethodNode invoke;
  private final List<Type> captured;

  /**
   * The slot of each captured variable, by the fields that lead to it, as in {@code
   * this$0.$record}.
   */
  private final Map<String, Integer> slots;

  /** What it captures through the lambda around it, as Kotlin before 1.5 does. */
  private final List<Type> inherited = new ArrayList<>();

  LambdaClass(ClassNode type, Optional<LambdaClass> outer) {
    MethodNode constructor = named(type, "<init>").orElseThrow();
    this.type = type;
    this.invoke = named(type, "invoke").orElseThrow();
    this.captured = new ArrayList<>(List.of(Type.getArgumentTypes(constructor.desc)));
    this.slots = fieldsSetBy(constructor, 0);
    if (suspends()) {
      captured.remove(captured.size() - 1);
    } else if (type.superName.contains("FunctionReference") && captured.size() == 1) {
      captured.set(0, receiverType());
      slots.put(RECEIVER, 0);
    }
    outer.ifPresent(this::inheritFrom);
  }

  private static Optional<MethodNode> named(ClassNode type, String name) {
    return type.methods.stream()
        .filter(method -> method.name.equals(name))
        .min(Comparator.comparing(method -> (method.access & ACC_BRIDGE) != 0));
  }

  /**
   * Returns the slot of the parameter that each field is set from, if the first has {@code first}.
   */
  private static Map<String, Integer> fieldsSetBy(MethodNode method, int first) {
    Map<String, Integer> slots = new HashMap<>();
    int parameter = 0;
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof VarInsnNode variable) {
        parameter = variable.var;
      } else if (each instanceof FieldInsnNode field && field.getOpcode() == PUTFIELD) {
        slots.put(field.name, first + parameter - 1);
      }
    }
    return slots;
  }

  private boolean suspends() {
    return type.superName.endsWith("SuspendLambda");
  }

  private Type receiverType() {
    return Code.of(invoke).stream()
        .filter(each ->
            each.getOpcode() == CHECKCAST
                && Code.previous(each) instanceof FieldInsnNode field
                && field.name.equals(RECEIVER))
        .map(cast -> Type.getObjectType(((TypeInsnNode) cast).desc))
        .findFirst()
        .orElse(Type.getType(Object.class));
  }

  private void inheritFrom(LambdaClass outer) {
    for (FieldNode field : type.fields) {
      if (field.desc.equals("L" + outer.type.name + ";") && inherited.isEmpty()) {
        int first = sizeOf(captured);
        slots.remove(field.name);
        outer.slots.forEach((path, slot) -> slots.put(field.name + "." + path, first + slot));
        inherited.addAll(outer.captured);
        captured.addAll(inherited);
      }
    }
  }

  private static int sizeOf(List<Type> types) {
    return types.stream().mapToInt(Type::getSize).sum();
  }

  List<Type> captured() {
    return captured;
  }

  List<Type> parameters() {
    return List.of(Type.getArgumentTypes(invoke.desc));
  }

  /** Returns the code that turns the arguments of its constructor into what it captures. */
  InsnList adjustArguments() {
    InsnList code = suspends() ? Code.list(Code.pop(1)) : new InsnList();
    for (int index = 0; index < inherited.size(); index++) {
      code.add(Code.load(inherited.get(index), sizeOf(inherited.subList(0, index))));
    }
    return code;
  }

  /** Takes its body out of the class. */
  MethodNode asMethod(String name, InstructionLines origins) {
    MethodNode body = named(type, "invokeSuspend").orElse(invoke);
    Type[] parameters =
        Stream.concat(captured.stream(), parameters().stream()).toArray(Type[]::new);
    Map<String, Integer> fields = new HashMap<>(slots);
    int shift = sizeOf(captured) - 1;
    if (suspends()) {
      StateMachines.straighten(body);
      Cleanup.decideBranches(body);
      fields.putAll(fieldsSetBy(named(type, "create").orElse(invoke), sizeOf(captured)));
      shift = sizeOf(List.of(parameters));
    }
    useSlots(body, fields, shift, origins);
    MethodNode method =
        new MethodNode(
            ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC,
            name,
            Type.getMethodDescriptor(Type.getReturnType(body.desc), parameters),
            null,
            null);
    method.instructions = body.instructions;
    method.tryCatchBlocks = body.tryCatchBlocks;
    method.localVariables = body.localVariables;
    method.maxLocals = body.maxLocals + shift + 1;
    if (suspends()) {
      Cleanup.simplify(method);
      Children.awaitIn(method, sizeOf(captured));
    }
    return method;
  }

  private void useSlots(
      MethodNode body, Map<String, Integer> fields, int shift, InstructionLines origins) {
    for (AbstractInsnNode each : Code.of(body)) {
      if (each instanceof MethodInsnNode call && call.owner.equals(type.name)) {
        throw new IllegalArgumentException(type.name + " calls itself");
      } else if (Code.loads(each, 0)) {
        readSlot(each, body, fields, origins);
      } else if (each instanceof VarInsnNode variable) {
        variable.var += shift;
      } else if (each instanceof IincInsnNode increment) {
        increment.var += shift;
      }
    }
    body.localVariables.removeIf(variable -> variable.index == 0);
    body.localVariables.forEach(variable -> variable.index += shift);
  }

  /** The object itself only goes to a lambda in it, which gets the variables instead. */
  private static void readSlot(
      AbstractInsnNode self,
      MethodNode body,
      Map<String, Integer> fields,
      InstructionLines origins) {
    AbstractInsnNode load = new InsnNode(ACONST_NULL);
    String path = "";
    while (!fields.containsKey(path)
        && Code.next(self) instanceof FieldInsnNode field
        && field.getOpcode() == GETFIELD) {
      path = path.isEmpty() ? field.name : path + "." + field.name;
      load = origins.like(field, Code.load(Type.getType(field.desc), fields.getOrDefault(path, 0)));
      Code.remove(body, field);
    }
    if (!path.isEmpty() && !fields.containsKey(path)) {
      throw new IllegalArgumentException("The lambda has not captured " + path);
    } else if (path.equals(RECEIVER) && Code.next(self).getOpcode() == CHECKCAST) {
      // A cast would hide that a bean calls itself, past its proxy.
      Code.remove(body, Code.next(self));
    }
    Code.replace(body, self, load);
  }
}
