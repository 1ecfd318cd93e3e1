package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACC_BRIDGE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTFIELD;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Gives each lambda and function reference the form that Java's compiler gives a lambda: a
 * synthetic method of the class that uses it. Kotlin 1 compiles them to classes, and so does every
 * version for those that suspend.
 */
final class Lambdas {
  private static final Pattern BASE =
      Pattern.compile(
          "kotlin/jvm/internal/(Lambda|FunctionReferenceImpl|AdaptedFunctionReference)|kotlin/coroutines/jvm/internal/(Restricted)?SuspendLambda");
  private static final Type OBJECT = Type.getType(Object.class);
  private static final Handle FACTORY =
      new Handle(
          H_INVOKESTATIC,
          "java/lang/invoke/LambdaMetafactory",
          "metafactory",
          "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;Ljava/lang/invoke/MethodType;Ljava/lang/invoke/MethodHandle;Ljava/lang/invoke/MethodType;)Ljava/lang/invoke/CallSite;",
          false);

  private final ClassNode host;
  private final Function<String, Optional<ClassNode>> classes;
  private final Origins origins;
  private final Map<String, Handle> moved = new HashMap<>();

  /**
   * Prepares the rewrite of one class.
   *
   * @param classes gives a copy of a class, whose methods can be taken
   */
  Lambdas(ClassNode host, Function<String, Optional<ClassNode>> classes, Origins origins) {
    this.host = host;
    this.classes = classes;
    this.origins = origins;
  }

  static boolean isLambda(ClassNode type) {
    return BASE.matcher(type.superName).matches();
  }

  /** Rewrites the places that create a lambda, and adds their bodies to the methods of the host. */
  void createIn(MethodNode method) {
    Deque<AbstractInsnNode> allocations = new ArrayDeque<>();
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof TypeInsnNode created
          && created.getOpcode() == NEW
          && lambda(created.desc).isPresent()) {
        allocations.push(created);
      } else if (each instanceof MethodInsnNode call
          && call.name.equals("<init>")
          && lambda(call.owner).isPresent()) {
        AbstractInsnNode allocation = allocations.pop();
        Code.remove(method, Code.next(allocation), allocation);
        create(lambda(call.owner).orElseThrow(), call, method);
      } else if (each instanceof FieldInsnNode field && field.name.equals("INSTANCE")) {
        lambda(field.owner).ifPresent(type -> create(type, field, method));
      }
    }
  }

  private Optional<ClassNode> lambda(String name) {
    return name.contains("$") && !name.matches("(kotlinx?|java)/.*")
        ? classes.apply(name).filter(Lambdas::isLambda)
        : Optional.empty();
  }

  private void create(ClassNode lambda, AbstractInsnNode creation, MethodNode method) {
    List<Type> captured =
        new ArrayList<>(List.of(Type.getArgumentTypes(named(lambda, "<init>").orElseThrow().desc)));
    if (lambda.superName.contains("FunctionReference") && captured.size() == 1) {
      captured.set(0, receiverOf(lambda));
    } else if (suspends(lambda)) {
      captured.remove(captured.size() - 1);
      method.instructions.insertBefore(creation, Code.pop(1));
    }
    Handle body = moved.computeIfAbsent(lambda.name, any -> move(lambda, captured));
    Type[] all = Type.getArgumentTypes(body.getDesc());
    Type[] own = Arrays.copyOfRange(all, captured.size(), all.length);
    Type erased =
        Type.getMethodType(OBJECT, Collections.nCopies(own.length, OBJECT).toArray(Type[]::new));
    String factory =
        Type.getMethodDescriptor(
            Type.getObjectType("kotlin/jvm/functions/Function" + own.length),
            captured.toArray(Type[]::new));
    Code.replace(
        method,
        creation,
        origins.like(
            creation,
            new InvokeDynamicInsnNode(
                "invoke",
                factory,
                FACTORY,
                erased,
                body,
                Type.getMethodType(Type.getReturnType(body.getDesc()), own))));
  }

  private static Type receiverOf(ClassNode reference) {
    return Code.of(named(reference, "invoke").orElseThrow()).stream()
        .filter(
            each ->
                each.getOpcode() == CHECKCAST
                    && Code.previous(each) instanceof FieldInsnNode field
                    && field.name.equals("receiver"))
        .map(cast -> Type.getObjectType(((TypeInsnNode) cast).desc))
        .findFirst()
        .orElse(OBJECT);
  }

  private static boolean suspends(ClassNode lambda) {
    return lambda.superName.endsWith("SuspendLambda");
  }

  private static Optional<MethodNode> named(ClassNode type, String name) {
    return type.methods.stream()
        .filter(method -> method.name.equals(name))
        .min(Comparator.comparing(method -> (method.access & ACC_BRIDGE) != 0));
  }

  /** The fields of the class become the parameters of the method. */
  private Handle move(ClassNode lambda, List<Type> captured) {
    MethodNode invoke = named(lambda, "invoke").orElseThrow();
    MethodNode body = named(lambda, "invokeSuspend").orElse(invoke);
    List<Type> own = List.of(Type.getArgumentTypes(invoke.desc));
    int firstOwn = captured.stream().mapToInt(Type::getSize).sum();
    Map<String, Integer> slots = fieldsSetBy(named(lambda, "<init>").orElseThrow(), 0);
    slots.put("receiver", 0);
    int shift = firstOwn - 1;
    if (suspends(lambda)) {
      StateMachines.straighten(body);
      Cleanup.decideBranches(body);
      slots.putAll(fieldsSetBy(named(lambda, "create").orElse(invoke), firstOwn));
      shift = firstOwn + own.stream().mapToInt(Type::getSize).sum();
    }
    useSlots(body, lambda.name, slots, shift);
    body.desc =
        Type.getMethodDescriptor(
            Type.getReturnType(body.desc),
            Stream.concat(captured.stream(), own.stream()).toArray(Type[]::new));
    body.name = "lambda$" + host.methods.size();
    body.access = ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC;
    body.signature = null;
    body.parameters = null;
    body.visibleParameterAnnotations = null;
    body.maxLocals += shift + 1;
    if (suspends(lambda) && own.get(0).getInternalName().equals(Children.SCOPE)) {
      Cleanup.simplify(body);
      Children.awaitIn(body, firstOwn);
    }
    host.methods.add(body);
    return new Handle(H_INVOKESTATIC, host.name, body.name, body.desc, false);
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

  private void useSlots(MethodNode body, String lambda, Map<String, Integer> slots, int shift) {
    for (AbstractInsnNode each : Code.of(body)) {
      if (Code.loads(each, 0)) {
        if (!(Code.next(each) instanceof FieldInsnNode field
            && field.getOpcode() == GETFIELD
            && slots.containsKey(field.name))) {
          throw new IllegalArgumentException(lambda + " uses itself");
        }
        if (field.name.equals("receiver") && Code.next(field).getOpcode() == CHECKCAST) {
          // A cast would hide that a bean calls itself, past its proxy.
          Code.remove(body, Code.next(field));
        }
        Code.replace(
            body,
            field,
            origins.like(
                field,
                Code.load(
                    Type.getType(field.desc), Objects.requireNonNull(slots.get(field.name)))));
        Code.remove(body, each);
      } else if (each instanceof VarInsnNode variable) {
        variable.var += shift;
      } else if (each instanceof IincInsnNode increment) {
        increment.var += shift;
      }
    }
    body.localVariables.removeIf(variable -> variable.index == 0);
    body.localVariables.forEach(variable -> variable.index += shift);
  }

  /**
   * Has each lambda capture variables only, and marks its method as synthetic. The decompiler
   * otherwise writes a method reference, which loses what is captured.
   */
  void finish(MethodNode method) {
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof InvokeDynamicInsnNode creation
          && creation.bsm.getOwner().equals(FACTORY.getOwner())
          && creation.bsmArgs[1] instanceof Handle body
          && body.getTag() == H_INVOKESTATIC) {
        host.methods.stream()
            .filter(
                candidate -> candidate.name.equals(body.getName()) && candidate.name.contains("$"))
            .forEach(candidate -> candidate.access |= ACC_SYNTHETIC);
        captureVariables(creation, method);
      }
    }
  }

  private static void captureVariables(InvokeDynamicInsnNode creation, MethodNode method) {
    Type[] captured = Type.getArgumentTypes(creation.desc);
    if (Stream.iterate(Code.previous(creation), Code::previous)
        .limit(captured.length)
        .allMatch(Code::isLoad)) {
      return;
    }
    InsnList code = new InsnList();
    for (Type type : captured) {
      int slot = Code.newSlot(method, type);
      code.insert(Code.store(type, slot));
      code.add(Code.load(type, slot));
    }
    method.instructions.insertBefore(creation, code);
  }
}
