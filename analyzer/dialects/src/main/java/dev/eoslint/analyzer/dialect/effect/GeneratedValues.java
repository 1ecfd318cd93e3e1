package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.origin.Chance;
import dev.eoslint.analyzer.dialect.effect.origin.Hashes;
import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sharing;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Marks the values that are new in each attempt. Some of that is a guess from a name, so it holds
 * only while records are processed, where it can weaken a key and no more.
 */
record GeneratedValues() implements CallObserver, FlowTracker {

  private static final String PATTERN = "pattern of a time";

  @Override
  public List<FlowTracker> trackers() {
    return List.of(this);
  }

  @Override
  public void observe(Invocation call) {
    if (handlesRecord(call.frame())) {
      Chance.observe(call);
    }
  }

  @Override
  public AbstractValue unknownResult(Invocation call, AbstractValue result) {
    if (call.creates("java.text.SimpleDateFormat")
        || call.calls("java.time.format.DateTimeFormatter", "ofPattern")) {
      return call.newObject(call.typeName(), Map.of(PATTERN, call.argumentOrOpaque(0)));
    } else if (!handlesRecord(call.frame())) {
      return result;
    }
    String name = EffectReporter.callOf(call);
    return result.sources().isEmpty()
            && call.arguments().isEmpty()
            && Guess.GENERATING_CALL.matches(name)
        ? random(name.replace(".<init>", "") + "()", call)
        : modelledResult(call, result);
  }

  @Override
  public AbstractValue modelledResult(Invocation call, AbstractValue result) {
    if (!(result instanceof AbstractValue.Opaque || result instanceof AbstractValue.Scalar)
        || !handlesRecord(call.frame())) {
      return result;

    } else if (result.asValue() instanceof Value.Random && isDate(call)) {
      return AbstractValue.derivedFrom(result.sources());
    } else if (result.asValue() instanceof Value.Random random && Chance.draws(call)) {
      // The label outlasts what loses the value itself: formatting, a builder, the choice of a
      // letter.
      return Label.GENERATED.on(result, call.site(), random.evidence(), call.state());
    } else if (Hashes.isComputedBy(call) && !result.sources().isEmpty()) {
      return Label.HASH.on(result, call.site(), call.method(), call.state());
    } else if (picksByChance(call)) {
      return result.withSources(call.argumentOrOpaque(0).sources());
    } else if (call.typeName().startsWith("java.util.concurrent.atomic.")) {
      return steppedField(call)
          .map(field ->
              Label.GENERATED.on(
                  result, call.site(), field + "." + call.method() + "()", call.state()))
          .orElse(result);
    }
    return result.asValue() instanceof Value.Unknown && converts(call)
        ? ValueOrigins.union(
                Stream.concat(
                        call.receiver().filter(AbstractValue.Scalar.class::isInstance).stream(),
                        call.arguments().stream())
                    .filter(operand -> !(operand instanceof AbstractValue.Opaque))
                    .map(operand -> ValueOrigins.ofContent(operand, call.state())))
            .generator()
            .map(generator -> random(generator, call).withSources(result.sources()))
            .orElse(result)
        : result;
  }

  @Override
  public Set<Integer> counterRead(TypeSymbol.FieldSymbol field, State state, Frame frame) {
    Variable counter = field.declaration();
    return handlesRecord(frame) && (counter.isStatic() || outlivesRecord(frame, state))
        ? Label.GENERATED.at(counter.site(), counter.name(), AbstractValue.opaque(), state)
        : Set.of();
  }

  /**
   * A local counter starts again in a retry, and so numbers the parts of a record in the same way.
   */
  private static Optional<String> steppedField(Invocation call) {
    return Optional.of(call)
        .filter(any -> LibraryName.ATOMIC_STEP.matches(call.method()))
        .flatMap(any -> Syntax.receiverAt(call.site(), call.frame()))
        .flatMap(receiver -> Syntax.typed(receiver, call.frame()).ownField())
        .filter(
            field -> field.declaration().isStatic() || outlivesRecord(call.frame(), call.state()))
        .map(field -> field.declaration().name());
  }

  private static boolean outlivesRecord(Frame frame, State state) {
    return state.objects(frame.self(), HeapObject.Instance.class).stream()
            .allMatch(self -> !self.isCreated() || self.sharing() != Sharing.NONE)
        || frame.entered().stream().limit(1).anyMatch(root -> root.owner().equals(frame.type()));
  }

  /** A day's date is nearly always the same in a retry, and is the key of many a daily total. */
  private static boolean isDate(Invocation call) {
    return call.calls("java.time.LocalDate", "now")
        || call.method().equals("toLocalDate")
        || call.state()
            .attribute(call.argumentOrOpaque(0), PATTERN)
            .flatMap(AbstractValue::text)
            .filter(pattern -> !pattern.contains("mm"))
            .isPresent();
  }

  /** Returns whether a call takes a letter or an element at a random position. */
  private static boolean picksByChance(Invocation call) {
    return (call.method().equals("charAt") || call.method().equals("get"))
        && call.argumentOrOpaque(0).asValue() instanceof Value.Random
        && Label.GENERATED
            .among(call.argumentOrOpaque(0).sources(), call.state())
            .findAny()
            .isPresent();
  }

  /** A hash or an encoding of a random value is as random. */
  private static boolean converts(Invocation call) {
    return call.receiverAttribute(PATTERN)
        .map(pattern ->
            call.method().equals("format")
                && pattern.text().filter(text -> text.contains("ss")).isPresent())
        .orElseGet(() -> LibraryName.CONVERSION.matches(EffectReporter.callOf(call)));
  }

  private static AbstractValue random(String generator, Invocation call) {
    return AbstractValue.of(new Value.Random(generator, List.of(call.site())));
  }

  static boolean handlesRecord(Frame frame) {
    return frame.isWatched()
        || frame.iterations().stream().anyMatch(loop -> !loop.sources().isEmpty());
  }
}
