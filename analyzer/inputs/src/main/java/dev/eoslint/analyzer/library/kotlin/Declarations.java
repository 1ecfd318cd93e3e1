package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACC_BRIDGE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ICONST_5;
import static org.objectweb.asm.Opcodes.ICONST_M1;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.NEW;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Gives a Kotlin class the members and annotations that it would have in Java. */
final class Declarations {
  private static final String BOOT = "Lorg/springframework/boot/context/properties/";

  private static final Pattern LISTENER =
      Pattern.compile(
          "Lorg/springframework/kafka/annotation/(KafkaListener|KafkaHandler|DltHandler);");

  private Declarations() {}

  /** Returns whether Spring Boot binds properties to a class, and so to those in it. */
  static boolean holdsProperties(ClassNode type) {
    return type.visibleAnnotations != null
        && type.visibleAnnotations.stream()
            .anyMatch(each -> each.desc.equals(BOOT + "ConfigurationProperties;"));
  }

  static void rewrite(ClassNode type, boolean holdsProperties, InstructionLines origins) {
    if (type.visibleAnnotations != null) {
      type.visibleAnnotations.removeIf(Declarations::isGenerated);
      if (holdsProperties) {
        type.methods.forEach(method -> declareDefaults(method, type));
        // Beside a constructor whose parameters all have defaults, the compiler adds one without
        // any.
        type.methods.removeIf(method ->
            method.name.equals("<init>")
                && method.desc.equals("()V")
                && Code.calls(method).stream()
                    .anyMatch(call ->
                        call.owner.equals(type.name) && Helpers.isHelper(call.name, call.desc)));
      }
    }
    List.copyOf(type.methods).forEach(method -> takeBody(method, type));
    type.invisibleAnnotations = null;
    type.sourceDebug = null;
    type.methods.removeIf(method ->
        Helpers.isHelper(method.name, method.desc)
            || (method.access & ACC_BRIDGE) != 0
            || method.name.endsWith("$annotations"));
    type.methods.addAll(
        type.methods.stream()
            .filter(Declarations::isSuspendingListener)
            .map(method -> asyncListener(method, type, origins))
            .toList());
    for (MethodNode method : type.methods) {
      method.invisibleAnnotations = null;
      method.invisibleParameterAnnotations = null;
      method.parameters = null;
      // The decompiler hides synthetic methods, such as the main method and reified functions.
      method.access &= ~ACC_SYNTHETIC;
    }
    for (FieldNode field : type.fields) {
      field.invisibleAnnotations = null;
      if (field.name.startsWith("$$delegate")) {
        field.access &= ~ACC_SYNTHETIC;
      }
    }
  }

  private static boolean isGenerated(AnnotationNode annotation) {
    return annotation.desc.startsWith("Lkotlin/");
  }

  /**
   * The body of an open suspending function is in a static method, whose first parameter is the
   * object.
   */
  private static void takeBody(MethodNode method, ClassNode type) {
    String descriptor = "(L" + type.name + ";" + method.desc.substring(1);
    for (MethodNode body : List.copyOf(type.methods)) {
      if (body.name.equals(method.name + "$suspendImpl") && body.desc.equals(descriptor)) {
        method.instructions = body.instructions;
        method.tryCatchBlocks = body.tryCatchBlocks;
        method.localVariables = body.localVariables;
        method.maxLocals = body.maxLocals;
        type.methods.remove(body);
      }
    }
  }

  private static boolean isSuspendingListener(MethodNode method) {
    return method.desc.endsWith("Lkotlin/coroutines/Continuation;)Ljava/lang/Object;")
        && (method.access & ACC_STATIC) == 0
        && method.visibleAnnotations != null
        && method.visibleAnnotations.stream()
            .anyMatch(each -> LISTENER.matcher(each.desc).matches());
  }

  /**
   * Spring treats a suspending listener as one that returns a future. So such a method takes its
   * place, and calls it.
   */
  private static MethodNode asyncListener(
      MethodNode suspending, ClassNode type, InstructionLines origins) {
    Type[] all = Type.getArgumentTypes(suspending.desc);
    Type[] parameters = Arrays.copyOf(all, all.length - 1);
    String future = "Ljava/util/concurrent/CompletableFuture;";
    MethodNode listener =
        new MethodNode(
            ACC_PUBLIC,
            suspending.name,
            Type.getMethodDescriptor(Type.getType(future), parameters),
            null,
            null);
    if (suspending.signature != null) {
      listener.signature =
          suspending.signature.substring(
                  0, suspending.signature.lastIndexOf("Lkotlin/coroutines/Continuation"))
              + ")"
              + future;
    }
    listener.visibleAnnotations = suspending.visibleAnnotations;
    if (suspending.visibleParameterAnnotations != null) {
      listener.visibleParameterAnnotations =
          Arrays.copyOf(suspending.visibleParameterAnnotations, parameters.length);
    }
    suspending.visibleAnnotations = null;
    suspending.visibleParameterAnnotations = null;
    listener.instructions.add(new VarInsnNode(ALOAD, 0));
    listener.maxLocals = 1;
    Stream.of(parameters)
        .forEach(parameter ->
            listener.instructions.add(Code.load(parameter, Code.newSlot(listener, parameter))));
    listener.instructions.add(
        Code.list(
            new InsnNode(ACONST_NULL),
            new MethodInsnNode(INVOKEVIRTUAL, type.name, suspending.name, suspending.desc),
            new MethodInsnNode(
                INVOKESTATIC, "kotlin/Listener", "suspend", "(Ljava/lang/Object;)" + future),
            new InsnNode(ARETURN)));
    Code.of(suspending).stream()
        .filter(each -> origins.of(each).isPresent())
        .findFirst()
        .ifPresent(start -> origins.like(start, listener.instructions.getFirst()));
    return listener;
  }

  /** Spring Boot takes a default argument of the constructor for the default of its property. */
  private static void declareDefaults(MethodNode filler, ClassNode type) {
    if (!filler.name.equals("<init>") || !Helpers.isHelper(filler.name, filler.desc)) {
      return;
    }
    List<MethodInsnNode> calls = Code.calls(filler);
    String descriptor = calls.get(calls.size() - 1).desc;
    MethodNode primary =
        type.methods.stream()
            .filter(each -> each.name.equals("<init>") && each.desc.equals(descriptor))
            .findFirst()
            .orElse(filler);
    Type[] parameters = Type.getArgumentTypes(descriptor);
    for (AbstractInsnNode each : Code.of(filler)) {
      // The constant must be the whole default value, and so follow the test of the mask.
      if (Code.isStore(each) && Code.previous(Code.previous(each)).getOpcode() == IFEQ) {
        for (int index = 0, slot = 1;
            index < parameters.length;
            slot += parameters[index++].getSize()) {
          Optional<String> value = constant(Code.previous(each), parameters[index]);
          if (slot == ((VarInsnNode) each).var && value.isPresent()) {
            primary
                .visitParameterAnnotation(index, BOOT + "bind/DefaultValue;", true)
                .visit("value", value.get());
          }
        }
      }
    }
  }

  private static Optional<String> constant(AbstractInsnNode push, Type type) {
    if (push instanceof LdcInsnNode constant) {
      return Optional.of(constant.cst.toString());
    } else if (push instanceof IntInsnNode number) {
      return Optional.of(String.valueOf(number.operand));
    }
    int number = push.getOpcode() - ICONST_0;
    return Optional.of(
            type.equals(Type.BOOLEAN_TYPE) ? String.valueOf(number == 1) : String.valueOf(number))
        .filter(any -> push.getOpcode() >= ICONST_M1 && push.getOpcode() <= ICONST_5);
  }

  /** Leaves a call of unknown code, which gets all parameters and so their records. */
  static void removeBody(MethodNode method) {
    method.instructions.clear();
    method.tryCatchBlocks.clear();
    method.localVariables.clear();
    int slot = (method.access & ACC_STATIC) == 0 ? 1 : 0;
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      method.instructions.add(Code.load(parameter, slot));
      slot += parameter.getSize();
    }
    method.instructions.add(new MethodInsnNode(INVOKESTATIC, "unread/Kotlin", "body", method.desc));
    method.instructions.add(new InsnNode(Type.getReturnType(method.desc).getOpcode(IRETURN)));
  }

  /**
   * Declares each anonymous or local class in the method that creates it now, and drops one that
   * none creates. The class of the lambda that it stood in is gone.
   */
  static void placeLocalClasses(Map<String, ClassNode> types) {
    Set<String> placed = new HashSet<>();
    for (ClassNode host : types.values()) {
      for (MethodNode method : host.methods) {
        for (AbstractInsnNode each : method.instructions) {
          String name =
              each instanceof TypeInsnNode created && created.getOpcode() == NEW
                  ? created.desc
                  : each instanceof FieldInsnNode field && field.name.equals("INSTANCE")
                      ? field.owner
                      : "";
          ClassNode local = types.get(name);
          if (local != null
              && local.outerClass != null
              && !local.equals(host)
              && placed.add(name)) {
            local.outerClass = host.name;
            local.outerMethod = method.name;
            local.outerMethodDesc = method.desc;
            local.innerClasses.stream()
                .filter(inner ->
                    inner.name.equals(name)
                        && host.innerClasses.stream().noneMatch(known -> known.name.equals(name)))
                .findFirst()
                .ifPresent(host.innerClasses::add);
          }
        }
      }
    }
    types.values().removeIf(type -> type.outerClass != null && !placed.contains(type.name));
  }
}
