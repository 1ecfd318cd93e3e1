package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ClientPools;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The general model of lists, sets and streams. It tracks which elements they may hold, and runs
 * the lambdas of {@code forEach}, {@code map} and the like on a value that stands for any element.
 */
final class CollectionSemantics implements LibrarySemantics {

  private static final Set<String> REORDERING = Set.of("sorted", "reversed", "distinct");
  private static final String PARALLEL = "parallel";

  private static final Set<String> ONE_ELEMENT =
      Set.of("get", "getFirst", "getLast", "next", "poll", "peek", "pop", "findFirst", "findAny");

  private static final Set<String> ELEMENT_TESTS =
      Set.of("anyMatch", "allMatch", "noneMatch", "removeIf");

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.receiver().isEmpty()) {
      return CollectionFactories.call(invocation);
    } else if (OptionalSemantics.unwraps(invocation)) {
      return Optional.empty();
    }
    AbstractValue receiver = invocation.receiver().get();
    if (MapCollectors.isCollecting(invocation)) {
      List<AbstractValue> objects = Sequences.apart(receiver, invocation.state());
      if (!objects.isEmpty()) {
        return Optional.of(MapCollectors.collectEach(Listing.ordered(objects), invocation));
      }
      AbstractValue element = Sequences.element(receiver, invocation.state());
      return Optional.of(MapCollectors.collect(element, frameOfElements(invocation), invocation));
    }
    Optional<Sequence> sequence = invocation.state().object(receiver, Sequence.class);
    if (sequence.isPresent()) {
      return onSequence(receiver, sequence.get(), invocation);
    } else if (LibraryMethod.FOR_EACH.has(invocation.method())
        && invocation.arguments().size() == 1) {
      return forEach(receiver, invocation);
    }
    return invocation.type().filter(Sequences::isCollection).isPresent()
        ? onUnseenCollection(receiver, invocation)
        : Optional.empty();
  }

  private static Optional<AbstractValue> onSequence(
      AbstractValue receiver, Sequence sequence, Invocation invocation) {
    String method = invocation.method();
    Optional<AbstractValue> client = takenFromPool(receiver, sequence, invocation);
    if (client.isPresent()) {
      return client;
    } else if (method.equals("parallelStream") || method.equals("parallel")) {
      return Optional.of(parallel(receiver, invocation));
    } else if (SequenceChanges.isOne(invocation)) {
      return Optional.of(
          SequenceChanges.apply(
              receiver,
              sequence,
              function -> runOverElements(function, receiver, invocation),
              invocation));
    } else if (LibraryMethod.FOR_EACH.has(method) && !invocation.arguments().isEmpty()) {
      return forEach(receiver, invocation);
    } else if (method.equals("peek") && invocation.arguments().isEmpty()) {
      return Optional.of(Sequences.elementOrNull(receiver, invocation.state()));
    } else if (LibraryMethod.SAME_ELEMENTS.has(method)) {
      return Optional.of(sameElements(remaining(receiver, sequence, invocation), invocation));
    } else if (method.equals("toArray") || method.equals("clone")) {
      return Optional.of(
          invocation
              .state()
              .reference(
                  sequence.isImmutable()
                      ? sequence.as(
                          sequence.isExact() ? Sequence.Shape.ARRAY : Sequence.Shape.LOOSE)
                      : sequence));
    } else if (maps(method)) {
      return Optional.of(mapped(receiver, sequence, invocation));
    } else if (ONE_ELEMENT.contains(method)) {
      return Optional.of(oneElement(receiver, invocation));
    }
    Optional<AbstractValue> answer =
        ElementTests.answer(receiver, () -> frameOfRound(receiver, invocation), invocation);
    if (answer.isPresent()) {
      return answer;
    } else if (ELEMENT_TESTS.contains(method)) {
      invocation.arguments().forEach(closure -> runOverElements(closure, receiver, invocation));
    } else if (!LibraryMethod.SAFE_ON_COLLECTION.has(method)
        && !LibraryMethod.READS_ARGUMENTS.has(method)) {
      // A method such as reduce or max hands elements to its functions and to its caller.
      sequence.elements().forEach(element -> Escapes.escape(element, invocation.state()));
      AbstractValue element =
          Constants.forgotten(Sequences.element(receiver, invocation.state()), invocation.state());
      invocation.arguments().stream()
          .filter(each -> invocation.state().object(each, Instance.class).isEmpty())
          .forEach(function ->
              runOver(
                  function,
                  List.of(AbstractValue.derivedFrom(element.sources()), element),
                  invocation));
    }
    return Optional.of(invocation.derivedResult());
  }

  /** Returns what a view or a stage of a stream holds of the elements. */
  private static AbstractValue remaining(
      AbstractValue receiver, Sequence sequence, Invocation invocation) {
    String method = invocation.method();
    if (method.equals("collect")
        && invocation
            .argumentOrOpaque(0)
            .typeIfOpaque()
            .filter(
                Set.of(CollectionFactories.KEEPS_ELEMENTS, CollectionFactories.KEEPS_DISTINCT)
                    ::contains)
            .isEmpty()) {
      sequence.elements().forEach(element -> Escapes.escape(element, invocation.state()));
      return invocation.state().reference(sequence.opened());
    }
    return LibraryMethod.LEAVES_OUT.has(method) || REORDERING.contains(method)
        ? invocation.state().reference(sequence.ofSome())
        : method.equals("toList") ? invocation.state().reference(sequence) : receiver;
  }

  private static boolean maps(String method) {
    return LibraryMethod.MAPS.has(method) || method.equals("flatMap") || method.equals("mapMulti");
  }

  private static AbstractValue oneElement(AbstractValue collection, Invocation invocation) {
    String method = invocation.method();
    return method.startsWith("find")
        ? OptionalSemantics.wrapped(
            Sequences.elementOrNull(collection, invocation.state()), invocation)
        : Sequences.element(collection, invocation.state());
  }

  /** A client that is taken out is not in the collection any more, until it is given back. */
  private static Optional<AbstractValue> takenFromPool(
      AbstractValue receiver, Sequence sequence, Invocation invocation) {
    if (!QueueSemantics.takes(invocation)) {
      return Optional.empty();
    }
    Optional<ClientPools.Taken> taken = ClientPools.take(sequence.elements(), invocation.state());
    return taken.map(one -> {
      Sequence left = new Sequence(one.left(), false, sequence.elementType());
      receiver.references().forEach(id -> invocation.state().update(id, left));
      return QueueSemantics.taken(one.client(), invocation);
    });
  }

  /** A stream whose elements several threads take. */
  private static AbstractValue parallel(AbstractValue receiver, Invocation invocation) {
    return invocation.newObject(
        "java.util.stream.Stream",
        Map.of(
            "element",
            Sequences.element(receiver, invocation.state()),
            PARALLEL,
            AbstractValue.known("true", invocation.site())));
  }

  private static Optional<AbstractValue> onUnseenCollection(
      AbstractValue receiver, Invocation invocation) {
    String method = invocation.method();
    if (method.equals("parallelStream") || method.equals("parallel")) {
      return Optional.of(parallel(receiver, invocation));
    }
    if (LibraryMethod.SAME_ELEMENTS.has(method)) {
      return Optional.of(sameElements(receiver, invocation));
    } else if (maps(method)) {
      AbstractValue result = mappedElement(receiver, invocation);
      return Optional.of(
          invocation
              .state()
              .reference(
                  new Sequence(
                      List.of(result.withSources(receiver.sources())), false, Optional.empty())));
    } else if (ONE_ELEMENT.contains(method)) {
      return Optional.of(oneElement(receiver, invocation));
    } else if (ELEMENT_TESTS.contains(method)) {
      invocation.arguments().forEach(closure -> runOverElements(closure, receiver, invocation));
      return Optional.of(invocation.derivedResult());
    }
    return Optional.empty();
  }

  private static AbstractValue sameElements(AbstractValue stream, Invocation invocation) {
    // A stage runs when the stream ends, in turn with the later ones.
    invocation.arguments().forEach(stage -> Escapes.shareCaptured(stage, invocation.state()));
    boolean filters = invocation.method().equals("filter") && invocation.arguments().size() == 1;
    if (filters
        && Sequences.apart(stream, invocation.state()).stream()
            .noneMatch(element -> ClientPools.isClient(element, invocation.state()))) {
      return StreamFilters.filtered(stream, frameOfRound(stream, invocation), invocation);
    }
    invocation.arguments().forEach(closure -> runOverElements(closure, stream, invocation));
    return stream;
  }

  private static AbstractValue mapped(
      AbstractValue receiver, Sequence sequence, Invocation invocation) {
    boolean single =
        sequence.complete()
            && sequence.elements().size() == 1
            && LibraryMethod.MAPS.has(invocation.method());
    Sequence results =
        new Sequence(List.of(mappedElement(receiver, invocation)), single, Optional.empty());
    return invocation.state().reference(sequence.isExact() ? results : results.ofSome());
  }

  private static AbstractValue mappedElement(AbstractValue stream, Invocation invocation) {
    Escapes.shareCaptured(invocation.argumentOrOpaque(0), invocation.state());
    AbstractValue result =
        runOver(
            invocation.argumentOrOpaque(0),
            List.of(Sequences.element(stream, invocation.state())),
            invocation);
    // One object stands for the results of all elements, so a change of it holds for only one of
    // them.
    Escapes.share(result, invocation.state());
    return invocation.method().equals("flatMap")
        ? Sequences.element(result, invocation.state())
        : result;
  }

  private static Optional<AbstractValue> forEach(AbstractValue receiver, Invocation invocation) {
    AbstractValue closure = invocation.arguments().get(0);
    Optional<ConfigMap> map = invocation.state().object(receiver, ConfigMap.class);
    if (map.isPresent()) {
      runOver(
          closure,
          Collections.nCopies(2, AbstractValue.opaque().selected(Selection.EACH)),
          invocation);
    } else if (receiver.typeIfOpaque().filter(GenericResults::isMap).isPresent()) {
      List<AbstractValue> entry =
          receiver.typeIfOpaque().orElseThrow().arguments().stream()
              .map(type ->
                  AbstractValue.ofType(type)
                      .withSources(receiver.sources())
                      .selected(receiver.selection().ofElement()))
              .toList();
      invocation
          .state()
          .discard(runOver(closure, entry, frameOfRound(receiver, invocation), invocation));
    } else {
      invocation.state().discard(runOverElements(closure, receiver, invocation));
    }
    return Optional.of(AbstractValue.opaque());
  }

  private static Frame frameOfElements(Invocation invocation) {
    boolean parallel =
        invocation
            .receiverAs(LibraryObject.class)
            .filter(stream -> stream.attribute(PARALLEL).isPresent())
            .isPresent();
    return parallel
        ? invocation.frame().inParallel(invocation.site())
        : invocation.frame().inLoop(invocation.site());
  }

  private static Frame frameOfRound(AbstractValue collection, Invocation invocation) {
    AbstractValue element = Sequences.element(collection, invocation.state());
    return frameOfElements(invocation)
        .inScope(
            new Frame.Iteration(
                invocation.site(),
                element.typeIfOpaque(),
                Sources.of(collection, invocation.state()),
                invocation.frame().conditions().size()));
  }

  private static AbstractValue runOverElements(
      AbstractValue closure, AbstractValue collection, Invocation invocation) {
    AbstractValue element = Sequences.element(collection, invocation.state());
    Frame frame = frameOfRound(collection, invocation);
    List<AbstractValue> fixed = Sequences.fixed(collection, invocation.state());
    List<AbstractValue> apart =
        fixed.size() == 1 && invocation.method().equals("forEach")
            ? fixed
            : Sequences.apart(collection, invocation.state());
    if (apart.isEmpty()) {
      return runOver(closure, List.of(element), frame, invocation);
    }
    return AbstractValue.join(
        apart.stream()
            .map(each ->
                invocation
                    .engine()
                    .run(closure, List.of(each), invocation.state(), frame, Timing.IN_PLACE))
            .toList());
  }

  private static AbstractValue runOver(
      AbstractValue closure, List<AbstractValue> arguments, Invocation invocation) {
    return runOver(closure, arguments, frameOfElements(invocation), invocation);
  }

  private static AbstractValue runOver(
      AbstractValue closure, List<AbstractValue> arguments, Frame frame, Invocation invocation) {
    return invocation
        .engine()
        .run(closure, new ArrayList<>(arguments), invocation.state(), frame, Timing.REPEATEDLY);
  }
}
