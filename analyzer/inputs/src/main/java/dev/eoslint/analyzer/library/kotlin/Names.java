package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.ASM9;

import dev.eoslint.analyzer.knowledge.library.ApiTables;
import java.util.Map;
import java.util.regex.Pattern;
import org.objectweb.asm.commons.Remapper;

/**
 * Gives members names that Java allows, and Kotlin's own types those of the JDK that stand for
 * them.
 */
final class Names extends Remapper {
  private static final Map<String, String> TYPES = ApiTables.pairs("kotlin-types");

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
