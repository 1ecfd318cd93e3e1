package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.typestate.HeldLock;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Models {@code Lock} and {@code Semaphore}. From {@code lock()} or {@code acquire()} until the
 * release, the object has the typestate {@link HeldLock}, which shows that the code in between is
 * guarded against other threads.
 */
final class LockSemantics implements LibrarySemantics {

  private static final Set<String> LOCKS = ApiTables.names("lock-types");
  private static final Set<String> TAKING =
      Set.of("lock", "lockInterruptibly", "tryLock", "acquire", "acquireUninterruptibly");
  private static final Set<String> RELEASING = Set.of("unlock", "release");

  @Override
  public Optional<HeapObject> symbolic(JavaType type) {
    return LOCKS.contains(type.name())
        ? Optional.of(new LibraryObject(type, Optional.empty(), Map.of()))
        : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    Optional<JavaType> type = invocation.type().filter(known -> LOCKS.contains(known.name()));
    if (type.isEmpty()) {
      return Optional.empty();
    } else if (invocation.method().equals("<init>")) {
      return Optional.of(
          invocation
              .state()
              .reference(new LibraryObject(type.get(), Optional.of(invocation.site()), Map.of())));
    }
    if (invocation.method().equals("writeLock")) {
      // There is one, so that the object itself can stand for it. A read lock keeps nobody out.
      return invocation.receiver();
    }
    List<Integer> locks = invocation.receivers();
    if (TAKING.contains(invocation.method())) {
      locks.forEach(lock -> invocation.state().setStatus(lock, new HeldLock(invocation.site())));
    } else if (RELEASING.contains(invocation.method())) {
      locks.forEach(lock -> invocation.state().setStatuses(lock, Set.of()));
    }
    return Optional.of(AbstractValue.opaque());
  }
}
