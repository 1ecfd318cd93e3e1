package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.pipeline.call.Collaborator.Reach;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.Map;

/**
 * Lists the kinds of unfollowed calls that are taken to stay in the process. Any other call in a
 * transaction is not checked.
 */
final class InProcessCalls {
  private final Commands commands;
  private final IdleCode idleCode;

  /** Which methods of a type are idle. Each answer walks all their implementations. */
  private final Map<Map.Entry<TypeSymbol, String>, Boolean> idle = new HashMap<>();

  InProcessCalls(Commands commands, IdleCode idleCode) {
    this.commands = commands;
    this.idleCode = idleCode;
  }

  boolean include(UnfollowedCall call) {
    if (isIdle(call)
        || commands.defaults().changesOwnObject(UnseenCalls.outward(call, true, false))) {
      return true;
    } else if (UnseenCalls.isSuperCall(call)) {
      return false;
    }
    // What a stream or a client has written has a row of its own.
    return (call.arguments().isEmpty() && Guess.RELEASING_METHOD.matches(call.method()))
        || call.type().filter(type -> type.is("java.util.function.Predicate")).isPresent()
        || buildsCriterion(call)
        || bindsParameter(call)
        || isOnLostProducer(call)
        || (call.reason() == UnfollowedCall.Reason.NOT_IN_VIEW && isHarmlessByName(call));
  }

  /** Returns whether the sources have the method, and show that it does no work. */
  private boolean isIdle(UnfollowedCall call) {
    return call.type()
        .flatMap(JavaType::symbol)
        .filter(type ->
            call.arguments().stream().noneMatch(argument -> isFunction(argument, call.state()))
                && idle.computeIfAbsent(
                    Map.entry(type, call.method()), _ -> idleCode.isIdle(type, call.method())))
        .isPresent();
  }

  /**
   * Returns whether it is an operator on a field of a metamodel, as in {@code payment.id.eq(id)}.
   */
  private static boolean buildsCriterion(UnfollowedCall call) {
    return LibraryName.QUERYDSL_OPERATOR.matches(call.method())
        && !Syntax.isDropped(call.site(), call.frame())
        && Syntax.receiverAt(call.site(), call.frame())
            .filter(Expression.Select.class::isInstance)
            .isPresent();
  }

  /**
   * Returns whether it is like {@code ps.setObject(1, id)}, in a lambda that is given {@code ps}.
   */
  private static boolean bindsParameter(UnfollowedCall call) {
    return call.type().isEmpty()
        && call.arguments().size() > 1
        && LibraryName.JDBC_PARAMETER_SETTER.matches(call.method())
        && Syntax.expressionsAround(call.site(), call.frame()).stream()
            .flatMap(outer -> Syntax.typed(outer, call.frame()).receiver().stream())
            .anyMatch(template -> template.types().all(InProcessCalls::isOfSpringJdbc));
  }

  /** Returns whether only the declaration of its receiver shows that it is a call of a producer. */
  private static boolean isOnLostProducer(UnfollowedCall call) {
    return call.reason() == UnfollowedCall.Reason.NOT_IN_VIEW
        && Syntax.receiverAt(call.site(), call.frame())
            .map(receiver -> Syntax.typed(receiver, call.frame()).types())
            .filter(types -> types.all(type -> KafkaTypes.PRODUCER_TYPES.contains(type.name())))
            .isPresent();
  }

  private static boolean isOfSpringJdbc(JavaType type) {
    return type.name().startsWith("org.springframework.jdbc.");
  }

  /** Returns whether a value is a lambda, or an object whose code a library may run as a task. */
  private static boolean isFunction(AbstractValue value, State state) {
    return state.isCode(value)
        && state
            .projectTypeOf(value)
            .filter(type ->
                type.superTypeNames().stream()
                    .noneMatch(
                        name -> name.startsWith("java.util.") || name.equals("java.lang.Runnable")))
            .isEmpty();
  }

  private boolean isHarmlessByName(UnfollowedCall call) {
    Collaborator target = commands.targetOf(call);
    return commands.roleInTransaction(call) == Commands.Role.HARMLESS
        && !UntypedReceivers.mayDoWork(call)
        && !target.isExternal()
        && !ForeignObjects.mayBeChangedBy(call, target)
        && call.type().flatMap(JavaType::symbol).filter(TypeSymbol::isInterface).isEmpty()
        && new Named(call, target).isOfListedKind();
  }

  /** A call of which only the names and the use are known. */
  private record Named(UnfollowedCall call, Collaborator target) {

    boolean isOfListedKind() {
      return Commands.onlyAnswers(call.method(), target)
          || fillsObject()
          || (!isOnPlatformType()
              && (Commands.staysInKafka(call, target)
                  || Commands.onlyRunsFunction(call)
                  || Commands.isBookkeeping(call.method(), target)
                  || UnseenCalls.isInBuilderChain(call)
                  || target.observes()
                  || (!namesChange() && (computesValue() || usesOwnObject()))));
    }

    /**
     * Returns whether the type is of Java SE or Jakarta EE. The table of libraries without effects
     * lists those that are harmless, and a name such as that of JNDI's {@code Context} says
     * nothing.
     */
    private boolean isOnPlatformType() {
      return call.type()
          .map(JavaType::name)
          .filter(name -> name.startsWith("javax.") || name.startsWith("jakarta."))
          .isPresent();
    }

    /** Returns whether it sets a property, or adds or removes a part, of an object in memory. */
    private boolean fillsObject() {
      return (Guess.SETTING_METHOD.matches(call.method()) && call.arguments().size() <= 1)
          || (isInMemory()
              && (name().hasOnly(Guess.FILLING_VERB)
                  || Guess.CONTAINER_METHOD.matches(call.method())
                  || (name().words().size() == 1 && name().hasOnly(Guess.IN_MEMORY_VERB))));
    }

    /** Returns whether a helper or an object in memory gives a result that the code uses. */
    private boolean computesValue() {
      return !Syntax.isDropped(call.site(), call.frame())
          && (isInMemory()
              || isOnClass()
              || Guess.COMPUTING_METHOD.matches(call.method())
              || (target.reach() == Reach.CHAINED && !Guess.RUNNING_METHOD.matches(call.method())));
    }

    /** Returns whether the code has made the object, or gives it nothing but functions. */
    private boolean usesOwnObject() {
      return ForeignObjects.isCreatedHere(call)
          || (isInMemory() && ForeignObjects.getsOnlyFunctions(call));
    }

    private boolean isInMemory() {
      return target.staysInProcess() || (target.reach() == Reach.DATA && !isOnClass());
    }

    /** Returns whether it is a static method, as opposed to one that the caller may inherit. */
    private boolean isOnClass() {
      return Commands.isStatic(call)
          && (target.reach() != Reach.OWN
              || CallDefaults.libraryParentsOf(call.frame().type()).isEmpty()
              || buildsArgumentByImport());
    }

    /**
     * Returns whether it is like {@code eq} in {@code where(eq("id", id))}, under a static import.
     */
    private boolean buildsArgumentByImport() {
      return call.frame().type().file().imports().stream()
              .anyMatch(
                  each -> each.isStatic() && each.onDemand() && !each.name().startsWith("java."))
          && Syntax.expressionsAround(call.site(), call.frame()).stream()
              .flatMap(outer -> outer.arguments().stream())
              .anyMatch(argument -> argument.site().equals(call.site()));
    }

    /** Returns whether any of its words is a verb of change, as in {@code syncSend}. */
    private boolean namesChange() {
      return name().overwrites()
          || name().words().stream().map(target::operation).anyMatch(OperationName::changes);
    }

    private OperationName name() {
      return target.operation(call.method());
    }
  }
}
