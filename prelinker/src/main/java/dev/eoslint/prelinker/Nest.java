package dev.eoslint.prelinker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** A top-level class and the classes inside of it, which a compiler writes together. */
final class Nest {

  private final ClassNode host;
  private final Map<LambdaSite, LambdaClass> lambdas = new LinkedHashMap<>();

  private Nest(ClassNode host) {
    this.host = host;
  }

  /**
   * Links the classes of a nest in place.
   *
   * @return the host, its members, and the new classes of their lambdas
   */
  static List<ClassNode> link(ClassNode host, List<ClassNode> members) {
    List<ClassNode> classes = new ArrayList<>(members);
    classes.add(0, host);
    Nest nest = new Nest(host);
    classes.forEach(type -> type.methods.forEach(nest::link));
    nest.lambdas.values().forEach(lambda -> classes.add(lambda.node()));
    return classes;
  }

  private void link(MethodNode method) {
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      if (instruction instanceof InvokeDynamicInsnNode call) {
        link(method, call);
      }
    }
  }

  private void link(MethodNode method, InvokeDynamicInsnNode call) {
    if (RecordMethods.canReplace(call)) {
      RecordMethods.replace(method, call);
    } else {
      LambdaSite.of(call)
          .map(site -> lambdas.computeIfAbsent(site, this::newMember))
          .ifPresent(lambda -> method.instructions.set(call, lambda.creation()));
    }
  }

  private LambdaClass newMember(LambdaSite site) {
    String name = host.name + LambdaClass.MARK + lambdas.size();
    host.visitNestMember(name);
    return new LambdaClass(name, site, host);
  }
}
