package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ASM9;

import java.util.Map;
import java.util.regex.Pattern;
import org.objectweb.asm.commons.Remapper;

/**
 * Gives members names that Java allows, and Kotlin's own types those of the JDK that stand for
 * them.
 */
final class Names extends Remapper {
  private static final String FUTURE = "java/util/concurrent/CompletableFuture";
  private static final String QUEUE = "java/util/concurrent/BlockingQueue";
  private static final String ATOMIC = "java/util/concurrent/atomic/Atomic";
  private static final Map<String, String> TYPES =
      Map.ofEntries(
          Map.entry("kotlin/Pair", "java/util/Map$Entry"),
          Map.entry("kotlin/NoWhenBranchMatchedException", "java/lang/IllegalStateException"),
          Map.entry("kotlin/Lazy", "java/lang/Object"),
          Map.entry("kotlin/sequences/Sequence", "java/util/List"),
          Map.entry("kotlin/jvm/internal/Ref$ObjectRef", ATOMIC + "Reference"),
          Map.entry("kotlin/jvm/internal/Ref$BooleanRef", ATOMIC + "Boolean"),
          Map.entry("kotlin/jvm/internal/Ref$IntRef", ATOMIC + "Integer"),
          Map.entry("kotlin/jvm/internal/Ref$LongRef", ATOMIC + "Long"),
          Map.entry("kotlin/coroutines/SafeContinuation", FUTURE),
          Map.entry("kotlinx/coroutines/CancellableContinuationImpl", FUTURE),
          Map.entry("kotlinx/coroutines/channels/Channel", QUEUE),
          Map.entry("kotlinx/coroutines/channels/SendChannel", QUEUE),
          Map.entry("kotlinx/coroutines/channels/ReceiveChannel", QUEUE),
          Map.entry("kotlinx/coroutines/channels/ChannelIterator", QUEUE),
          Map.entry("kotlinx/coroutines/flow/MutableSharedFlow", QUEUE),
          Map.entry("kotlinx/coroutines/Job", FUTURE),
          Map.entry("kotlinx/coroutines/Deferred", FUTURE),
          Map.entry("kotlinx/coroutines/CompletableDeferred", FUTURE),
          Map.entry("kotlinx/coroutines/CancellableContinuation", FUTURE));

  /** Words that Java reserves and Kotlin does not. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "abstract|assert|boolean|byte|case|catch|char|class|const|default|double|enum|extends|final|finally|float|goto|implements|import|instanceof|int|interface|long|native|new|package|private|protected|public|return|short|static|strictfp|switch|synchronized|throws|transient|void|volatile");

  Names() {
    super(ASM9);
  }

  @Override
  public String map(String type) {
    return TYPES.getOrDefault(type, type);
  }

  /**
   * The compiler appends the module to an internal function, and a hash to one that takes a value
   * class.
   */
  @Override
  public String mapMethodName(String owner, String name, String descriptor) {
    boolean generated =
        name.startsWith("<")
            || name.startsWith("$")
            || name.contains("lambda")
            || name.matches(".*\\$(\\d+|default|annotations)");
    return generated ? name.replace('-', '$') : allowed(name.replaceFirst("[-$].*", ""));
  }

  @Override
  public String mapFieldName(String owner, String name, String descriptor) {
    return allowed(name.replaceFirst("\\$delegate$", ""));
  }

  static String allowed(String name) {
    return RESERVED.matcher(name).matches()
        ? name + "_"
        : name.replaceAll("[^\\p{javaJavaIdentifierPart}]", "_");
  }
}
