package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.DUP;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Reads the contexts that a method gives to coroutine builders. Only a dispatcher changes the
 * thread, and a job replaces the parent.
 *
 * <p>Source: {@code Builders.common.kt} of kotlinx.coroutines.
 */
final class Contexts {
  static final String BUILDERS = "kotlinx/coroutines/BuildersKt";

  private static final Type CONTEXT = Type.getObjectType("kotlin/coroutines/CoroutineContext");
  private static final Pattern JOB =
      Pattern.compile("kotlinx/coroutines/(Job|CompletableJob|NonCancellable)");
  private static final Pattern DISPATCHER = Pattern.compile("kotlinx/coroutines/.*Dispatcher");
  private static final Pattern NEUTRAL =
      Pattern.compile(
          "kotlinx?/coroutines/(\\w+/)?(CoroutineName|CoroutineExceptionHandler|EmptyCoroutineContext"
              + "|ThreadContextElement|MDCContext|ReactorContext)"
              + "|.*\\$inlined\\$CoroutineExceptionHandler\\$\\d+");

  private enum Element {
    DISPATCHER,
    JOB,
    NEUTRAL,
    UNKNOWN
  }

  private final MethodNode method;
  private final Map<AbstractInsnNode, Frame<SourceValue>> frames;

  Contexts(MethodNode method) {
    this.method = method;
    this.frames = Code.frames(method, new Analyzer<>(new SourceInterpreter()));
  }

  /**
   * Names each builder that waits for its block after its row of {@code library-calls.txt}.
   *
   * @param polls whether the class has a poll loop. That runs in no transaction that is bound to
   *     its thread, so a change of thread makes no difference to it.
   */
  static void chooseThreads(MethodNode method, boolean polls) {
    for (MethodInsnNode call : Code.calls(method)) {
      if (Code.isCall(call, BUILDERS, "withContext")) {
        if (polls || new Contexts(method).keepsThread(call)) {
          call.name = "withContext_sameThread";
        }
      } else if (!polls && call.owner.equals(BUILDERS) && call.name.matches("runBlockingK?")) {
        Set<Element> elements = new Contexts(method).elementsOf(call);
        if (elements.contains(Element.DISPATCHER)) {
          call.name = "runBlocking_otherThread";
        } else if (elements.contains(Element.UNKNOWN)) {
          call.name = "runBlocking_anyThread";
        }
      }
    }
  }

  boolean keepsThread(MethodInsnNode builder) {
    return Set.of(Element.JOB, Element.NEUTRAL).containsAll(elementsOf(builder));
  }

  boolean hasJob(MethodInsnNode builder) {
    return elementsOf(builder).contains(Element.JOB);
  }

  private Set<Element> elementsOf(MethodInsnNode builder) {
    List<Type> parameters = List.of(Type.getArgumentTypes(builder.desc));
    return frames.containsKey(builder)
        ? ofOperand(builder, parameters.size() - 1 - parameters.indexOf(CONTEXT), new HashSet<>())
        : Set.of();
  }

  private Set<Element> ofOperand(AbstractInsnNode user, int depth, Set<AbstractInsnNode> seen) {
    return of(Code.operand(Objects.requireNonNull(frames.get(user)), depth), seen);
  }

  private Set<Element> of(SourceValue value, Set<AbstractInsnNode> seen) {
    Set<Element> elements = EnumSet.noneOf(Element.class);
    for (AbstractInsnNode source : value.insns) {
      if (!seen.add(source) || source.getOpcode() == ACONST_NULL) {
        continue;
      }
      if (source instanceof VarInsnNode load && Code.isLoad(load)) {
        SourceValue stored = Objects.requireNonNull(frames.get(load)).getLocal(load.var);
        elements.addAll(stored.insns.isEmpty() ? Set.of(ofParameter(load.var)) : of(stored, seen));
      } else if (source instanceof MethodInsnNode call && call.name.equals("plus")) {
        elements.addAll(ofOperand(call, 0, seen));
        elements.addAll(ofOperand(call, 1, seen));
      } else if (Code.isStore(source)
          || source.getOpcode() == CHECKCAST
          || source.getOpcode() == DUP) {
        elements.addAll(ofOperand(source, 0, seen));
      } else {
        elements.add(madeBy(source));
      }
    }
    return elements;
  }

  /** What a lambda captures is a parameter too. */
  private Element ofParameter(int slot) {
    int next = (method.access & ACC_STATIC) == 0 ? 1 : 0;
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      if (next == slot) {
        return ofType(parameter.getInternalName());
      }
      next += parameter.getSize();
    }
    return Element.UNKNOWN;
  }

  private static Element madeBy(AbstractInsnNode source) {
    if (source instanceof MethodInsnNode call) {
      // The types of these mislead: Unconfined stays on the thread, the job of the current context
      // stays the parent, and tracing libraries declare their elements as plain contexts.
      return call.name.matches("getUnconfined|getJob|asContextElement")
          ? Element.NEUTRAL
          : ofType(Type.getReturnType(call.desc).getInternalName());
    } else if (source instanceof FieldInsnNode field) {
      return ofType(Type.getType(field.desc).getInternalName());
    }
    return source instanceof TypeInsnNode creation ? ofType(creation.desc) : Element.UNKNOWN;
  }

  private static Element ofType(String name) {
    if (JOB.matcher(name).matches()) {
      return Element.JOB;
    } else if (DISPATCHER.matcher(name).matches()) {
      return Element.DISPATCHER;
    }
    return NEUTRAL.matcher(name).matches() ? Element.NEUTRAL : Element.UNKNOWN;
  }
}
