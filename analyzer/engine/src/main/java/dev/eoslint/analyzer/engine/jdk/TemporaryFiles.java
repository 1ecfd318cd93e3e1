package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Models the name of a temporary file or directory as a random value, which is new on each call.
 *
 * <p>That holds for {@code Files.createTempFile}, {@code Files.createTempDirectory} and {@code
 * File.createTempFile}. It does not for their parent, or for a file inside such a directory, which
 * can have the same name each time.
 */
public final class TemporaryFiles implements LibrarySemantics {

  private static final String FILES = "java.nio.file.Files";
  private static final String PATH = "java.nio.file.Path";
  private static final String FILE = "java.io.File";

  /** Attribute of a file or path: the call that made its name. */
  private static final String MAKER = "maker of the name";

  private static final Set<String> OF_FILES = Set.of("createTempFile", "createTempDirectory");

  private static final Set<String> MAKERS_OF_FILES =
      Set.of("Files.createTempFile()", "File.createTempFile()");
  private static final Set<String> SAME =
      Set.of("toAbsolutePath", "toRealPath", "normalize", "getAbsoluteFile", "getCanonicalFile");

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return invocation.receiver().isPresent() ? onFile(invocation) : creation(invocation);
  }

  /** Returns whether {@code value} is the name of a temporary file. */
  public static boolean isName(AbstractValue value) {
    return value.asValue() instanceof Value.Random random
        && MAKERS_OF_FILES.contains(random.evidence());
  }

  private static Optional<AbstractValue> creation(Invocation invocation) {
    if (invocation.isOn(FILES) && OF_FILES.contains(invocation.method())) {
      return Optional.of(file(PATH, "Files." + invocation.method() + "()", invocation));
    }
    return invocation.calls(FILE, "createTempFile")
        ? Optional.of(file(FILE, "File.createTempFile()", invocation))
        : Optional.empty();
  }

  private static AbstractValue file(String type, String maker, Invocation invocation) {
    return invocation.newObject(
        type, Map.of(MAKER, AbstractValue.of(new Value.Random(maker, List.of(invocation.site())))));
  }

  private static Optional<AbstractValue> onFile(Invocation invocation) {
    Optional<LibraryObject> file = invocation.receiverAs(LibraryObject.class);
    Optional<AbstractValue> maker = file.flatMap(each -> each.attribute(MAKER));
    if (maker.isEmpty()) {
      return Optional.empty();
    } else if (LibraryName.FILE_NAME_GETTER.matches(invocation.method())) {
      return Optional.of(AbstractValue.of(maker.get().asValue().seenAt(invocation.site())));
    }
    return switch (invocation.method()) {
      case "toPath" -> Optional.of(converted(PATH, file.get(), invocation));
      case "toFile" -> Optional.of(converted(FILE, file.get(), invocation));
      default -> SAME.contains(invocation.method()) ? invocation.receiver() : Optional.empty();
    };
  }

  private static AbstractValue converted(String type, LibraryObject file, Invocation invocation) {
    return invocation
        .state()
        .reference(new LibraryObject(JavaType.library(type), file.creation(), file.attributes()));
  }
}
