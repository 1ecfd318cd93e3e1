package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Annotations of unread libraries that are named for a duplicate check, such as
 * {@code @Idempotent}. Their mark can commit with the transaction around the method, but with none
 * that begins inside.
 */
public final class DeclaredInboxes {
  private DeclaredInboxes() {}

  /** Returns the annotation whose mark may share the database transaction of {@code frame}. */
  public static Optional<Annotation> inTransactionOf(Frame frame) {
    Optional<Site> begin = UnitOfWork.around(frame).map(unit -> unit.begin().site());
    List<MethodSymbol> callers = frame.entered();
    boolean open = false;
    for (int index = 0; begin.isPresent() && index < callers.size(); index++) {
      MethodSymbol method = callers.get(index);
      open |= method.annotationsWithOwner().anyMatch(each -> each.site().equals(begin.get()));
      Optional<Annotation> inbox =
          method.annotationsWithOwner().filter(each -> isUnreadInbox(each, method)).findFirst();
      if (open && inbox.isPresent()) {
        return inbox;
      }
      open |= method.declaration().site().contains(begin.get());
    }
    return Optional.empty();
  }

  /**
   * Returns whether a method on the way has such an annotation, or one of the project whose aspect
   * is not followed.
   */
  public static boolean surround(Frame frame) {
    return frame.entered().stream()
        .anyMatch(method ->
            method
                .annotationsWithOwner()
                .anyMatch(each ->
                    isUnreadInbox(each, method)
                        || (IdempotencyNames.isInbox(each.simpleName())
                            && hasUnfollowedAspect(frame))));
  }

  private static boolean hasUnfollowedAspect(Frame frame) {
    return frame.type().project().mentions("ProceedingJoinPoint", "JoinPoint")
        && frame.entered().stream()
            .noneMatch(method -> method.owner().declaration().annotation("Aspect").isPresent());
  }

  private static boolean isUnreadInbox(Annotation annotation, MethodSymbol method) {
    return IdempotencyNames.isInbox(annotation.simpleName())
        && method.owner().resolveName(annotation.name()).flatMap(JavaType::symbol).isEmpty();
  }
}
