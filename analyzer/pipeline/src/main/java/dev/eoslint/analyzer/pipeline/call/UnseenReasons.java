package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.facts.Event.Obstacle;
import dev.eoslint.analyzer.model.Grounds.GapKind;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Words, for the user, why the analysis could not follow a call, such as "is not in the sources",
 * and what to do about it.
 */
final class UnseenReasons {
  private static final String DECLARE = "Declare what it does under 'effects' in .eoslint.yml";

  static final Obstacle UNKNOWN_FUNCTION =
      new Obstacle(
          GapKind.UNSEEN_CODE,
          "could not be traced to its code",
          "Pass a lambda or a method reference here, or review what the function does.");

  private static final Obstacle NOT_IN_SOURCES =
      new Obstacle(
          GapKind.UNSEEN_CODE, "is not in the sources", DECLARE + ", or include its sources.");
  private static final Obstacle UNKNOWN_RECEIVER =
      new Obstacle(
          GapKind.UNSEEN_CODE,
          "is called on an object of unknown type",
          "Assign that object to a variable with an explicit type, or review what the call does.");
  private static final Obstacle UNKNOWN_IMPLEMENTATION =
      new Obstacle(
          GapKind.UNSEEN_CODE,
          "could not be traced to an implementation",
          DECLARE + ", or include the code that implements and creates it.");
  private static final Obstacle NOT_DECLARED =
      new Obstacle(
          GapKind.UNSEEN_CODE,
          "has no declaration that eoslint could find",
          "Include its sources if they are generated, or review what the call does.");
  private static final Obstacle MALFORMED =
      new Obstacle(GapKind.ANALYSIS_LIMIT, "cannot be parsed", "Fix its syntax.");
  private static final Obstacle TOO_MUCH_CODE =
      new Obstacle(
          GapKind.ANALYSIS_LIMIT,
          "lies past the limit on how much code eoslint follows",
          "Review its failure paths yourself.");

  private UnseenReasons() {}

  static Obstacle of(UnfollowedCall call) {
    Optional<TypeSymbol> own = call.type().flatMap(JavaType::symbol);
    List<MethodSymbol> declared =
        own.map(type -> type.methods(call.method(), call.arguments().size())).orElse(List.of());
    if (call.reason() == UnfollowedCall.Reason.PAST_A_LIMIT) {
      return declared.stream().anyMatch(method -> method.declaration().isUnreadable())
          ? MALFORMED
          : TOO_MUCH_CODE;
    } else if (own.isPresent()) {
      return declared.isEmpty() ? inheritedBy(own.get()) : UNKNOWN_IMPLEMENTATION;
    } else if (call.type().isPresent()) {
      return ofLibrary(call.type().get());
    }
    return call.receiver().isPresent() ? UNKNOWN_RECEIVER : inheritedBy(call.frame().type());
  }

  private static Obstacle ofLibrary(JavaType type) {
    if (type.name().startsWith("java.util.function.")
        || type.is("java.lang.Runnable")
        || type.is("java.util.concurrent.Callable")) {
      return UNKNOWN_FUNCTION;
    }
    return type.isVariable() ? UNKNOWN_RECEIVER : outside(List.of(type));
  }

  private static Obstacle inheritedBy(TypeSymbol type) {
    String parents =
        CallDefaults.libraryParentsOf(type).stream()
            .map(parent -> "'" + parent.simpleName() + "'")
            .collect(Collectors.joining(" or "));
    return parents.isEmpty()
        ? NOT_DECLARED
        : new Obstacle(
            GapKind.UNSEEN_CODE,
            "seems to be inherited from %s outside the sources".formatted(parents),
            outside(CallDefaults.libraryParentsOf(type)).remedy());
  }

  /** Nobody can add the sources of what the build has generated or taken from a jar. */
  private static Obstacle outside(List<JavaType> types) {
    return types.stream().allMatch(type -> type.declaration().isPresent())
        ? new Obstacle(
            GapKind.UNSEEN_CODE,
            NOT_IN_SOURCES.predicate(),
            DECLARE + ", since its code is not followed.")
        : NOT_IN_SOURCES;
  }
}
