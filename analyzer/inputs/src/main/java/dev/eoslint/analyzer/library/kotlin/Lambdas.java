package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;

import java.util.Collections;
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
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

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
  private final InstructionLines origins;
  private final Map<String, Handle> moved = new HashMap<>();
  private final Map<MethodNode, LambdaClass> classOf = new HashMap<>();

  /**
   * Prepares the rewrite of one class.
   *
   * @param classes gives a copy of a class, whose methods can be taken
   */
  Lambdas(ClassNode host, Function<String, Optional<ClassNode>> classes, InstructionLines origins) {
    this.host = host;
    this.classes = classes;
    this.origins = origins;
  }

  static boolean isLambda(ClassNode type) {
    return BASE.matcher(type.superName).matches();
  }

  /** Rewrites the places that create a lambda, and adds their bodies to the methods of the host. */
  void createIn(MethodNode method) {
    Allocations.replaceConstructors(
        method,
        name -> lambda(name).isPresent(),
        call -> create(lambda(call.owner).orElseThrow(), call, method));
    for (AbstractInsnNode each : Code.of(method)) {
      if (each instanceof FieldInsnNode field
          && field.getOpcode() == GETFIELD
          && lambda(field.owner).isPresent()) {
        throw new IllegalArgumentException(
            method.name + " reads a variable of the lambda around it");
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

  private void create(ClassNode type, AbstractInsnNode creation, MethodNode method) {
    LambdaClass lambda = new LambdaClass(type, Optional.ofNullable(classOf.get(method)));
    method.instructions.insertBefore(creation, lambda.adjustArguments());
    Handle body = moved.computeIfAbsent(type.name, any -> move(lambda));
    Type[] own = lambda.parameters().toArray(Type[]::new);
    Type erased =
        Type.getMethodType(OBJECT, Collections.nCopies(own.length, OBJECT).toArray(Type[]::new));
    String factory =
        Type.getMethodDescriptor(
            Type.getObjectType("kotlin/jvm/functions/Function" + own.length),
            lambda.captured().toArray(Type[]::new));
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

  private Handle move(LambdaClass lambda) {
    MethodNode body = lambda.asMethod("lambda$" + host.methods.size(), origins);
    host.methods.add(body);
    classOf.put(body, lambda);
    return new Handle(H_INVOKESTATIC, host.name, body.name, body.desc, false);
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
    Frame<SourceValue> frame =
        Objects.requireNonNull(
            Code.frames(method, new Analyzer<>(new SourceInterpreter())).get(creation));
    InsnList code = new InsnList();
    for (int index = 0; index < captured.length; index++) {
      Type type = captured[index];
      List<AbstractInsnNode> sources =
          List.copyOf(Code.operand(frame, captured.length - 1 - index).insns);
      boolean isVariable = sources.size() == 1 && Code.isLoad(sources.get(0));
      int slot = isVariable ? ((VarInsnNode) sources.get(0)).var : Code.newSlot(method, type);
      code.insert(isVariable ? Code.pop(type.getSize()) : Code.store(type, slot));
      code.add(Code.load(type, slot));
    }
    method.instructions.insertBefore(creation, code);
  }
}
