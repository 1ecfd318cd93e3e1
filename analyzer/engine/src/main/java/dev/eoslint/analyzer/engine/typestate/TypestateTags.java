package dev.eoslint.analyzer.engine.typestate;

/**
 * The bits by which the typestates of a state are indexed. A long listener gathers thousands of
 * them, and nearly every step asks for a few.
 */
public final class TypestateTags {
  /** It is possible only for some value of a flag. */
  public static final long FLAGGED = 1;

  public static final long WITNESSED = 1 << 1;
  public static final long UNFINISHED = 1 << 2;
  public static final long OF_CLIENT = 1 << 3;

  /** It is no {@link PathFact}. */
  public static final long PROTOCOL = 1 << 4;

  private static final int FIRST_OF_KINDS = 5;

  private static final ClassValue<Long> KINDS =
      new ClassValue<>() {
        @Override
        protected Long computeValue(Class<?> type) {
          long tags = ofKind(type);
          for (Class<?> parent : type.getInterfaces()) {
            tags |= get(parent);
          }
          Class<?> parent = type.getSuperclass();
          return parent != null && Typestate.class.isAssignableFrom(parent)
              ? tags | get(parent)
              : tags;
        }
      };

  private TypestateTags() {}

  /** Returns the bit of the instances of a class or interface. Others may share it. */
  public static long ofKind(Class<?> kind) {
    return 1L
        << (FIRST_OF_KINDS + Math.floorMod(kind.getName().hashCode(), Long.SIZE - FIRST_OF_KINDS));
  }

  static long of(Typestate status) {
    return KINDS.get(status.getClass())
        | (status.isUnfinished() ? UNFINISHED : 0)
        | (status.isOfClient() ? OF_CLIENT : 0)
        | (status instanceof PathFact ? 0 : PROTOCOL);
  }
}
