package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.KeptRecords;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether a loss concerns only side work, such as a metric, a cache update or an alert, and
 * not the pipeline's main sends and writes. Such a loss can get a lower severity.
 */
record SideLosses(
    FlowCode code, Set<Site> work, List<Loss> losses, List<SuspectCandidate> suspects) {

  private static final List<Guess> SIDE_WORDS =
      List.of(
          Guess.ALERT_WORD,
          Guess.CACHE_WORD,
          Guess.LIVE_VIEW_WORD,
          Guess.TELEMETRY_WORD,
          Guess.HISTORY_WORD,
          Guess.STATISTICS_WORD);

  /** Returns whether only side work is lost. */
  boolean includes(Loss loss) {
    Step step = loss.step();
    if (isBackgroundNotification(loss) || isSentByBackgroundNotification(loss)) {
      return true;
    } else if (step.action() instanceof Step.Send send) {
      return SideWork.named(send.topic()).filter(SideWork.TELEMETRY::equals).isPresent();
    }
    Optional<Effect> effect = code.effectAt(step.site());
    List<String> names = new ArrayList<>(SideWork.namesOnPath(step.path(), step.site()));
    // Methods that pass on a buffer are named for its records. Only the last names the work.
    boolean drain =
        suspects.stream().anyMatch(it -> it.handlesDrain() && it.site().equals(loss.site()));
    names.subList(0, drain ? Math.max(0, names.size() - 1) : 0).clear();
    names.add(step.name());
    boolean named =
        (effect.isPresent() && !drain ? SideWork.of(effect.get()) : SideWork.named(names))
            // A buffer of records is often called a cache, but cannot be loaded again.
            .filter(kind -> kind != SideWork.CACHE || loss.cause() != Cause.BUFFERED)
            .isPresent();
    if (named) {
      noteWords(names, code.trace().guesserAt(loss.site()));
    }
    boolean minor = effect.map(Harms::isMinor).orElseGet(() -> !KeptRecords.stores(step.name()));
    return (named || (minor && effect.filter(this::isPurpose).isEmpty()))
        && loss.cause() != Cause.DROPPED
        && !(drain && SideWork.named(code.flow().origin().name()).isPresent())
        && (hasOtherWork(loss) || (named && SideWork.areDeadLetters(code.flow().inputs())));
  }

  private static void noteWords(List<String> names, Guesser guesser) {
    for (Guess word : SIDE_WORDS) {
      names.stream().filter(word::occursIn).forEach(name -> guesser.note(word, name));
    }
  }

  /**
   * A mail is the job of a listener that is named for it, or whose other work only keeps a record
   * of it or of the event.
   */
  private boolean isPurpose(Effect message) {
    if (message.kind() == EffectKind.HTTP || code.onlyProduces()) {
      return false;
    }
    Stream<String> topics =
        code.flow().inputs().stream().flatMap(topic -> topic.textByDefault().stream());
    return Stream.concat(Stream.of(code.flow().origin().name()), topics)
            .anyMatch(Guess.MAIL_PIPELINE::matches)
        || (code.flow().outputs().isEmpty()
            && work.stream()
                .allMatch(call -> code.effectAt(call).filter(this::onlyKeepsRecord).isPresent()));
  }

  private boolean onlyKeepsRecord(Effect effect) {
    CallMeanings meanings = code.trace().meanings();
    Stream<String> tables =
        meanings
            .accesses()
            .filter(place -> place.site().equals(effect.site()))
            .flatMap(place -> meanings.writeAt(place).stream())
            .map(Step.Write::store);
    return Harms.isMinor(effect)
        || Stream.concat(Stream.of(effect.call()), tables).anyMatch(Guess.DELIVERY_RECORD::matches);
  }

  /** Returns whether a pipeline only does side work, and another one of its unit the main work. */
  static boolean isSideline(FlowCode code, List<FlowCode> all) {
    return code.flow().outputs().isEmpty()
        && writes(code).findAny().isPresent()
        && writes(code).allMatch(effect -> SideWork.of(effect).isPresent())
        && !code.has(event -> event.isSend() || (event.isWorkOrUnseenWork() && !event.isWork()))
        && all.stream()
            .filter(other -> !other.onlyProduces())
            .flatMap(SideLosses::writes)
            .anyMatch(effect -> SideWork.of(effect).isEmpty());
  }

  private static Stream<Effect> writes(FlowCode code) {
    return code.events(any -> true)
        .flatMap(event -> Accesses.effectOf(event).stream())
        .filter(effect -> effect.repetition() != Effect.Repetition.READS_ONLY);
  }

  /** A notification that the author moves to another thread is meant to be best effort. */
  private boolean isBackgroundNotification(Loss loss) {
    Site lost = loss.step().site();
    Stream<String> tasks =
        suspects.stream()
            .filter(it -> it.site().equals(loss.site()))
            .filter(it -> it.work().stream().anyMatch(call -> call.site().equals(lost)))
            .map(SuspectCandidate::name);
    // Only the callers tell what a task is whose code is not seen.
    Stream<CallStep> calls =
        loss.step().path().stream()
            .filter(it -> lost.equals(loss.site()) || loss.site().contains(it.site()));
    return loss.cause() == Cause.HAND_OFF
        && Stream.concat(tasks, calls.map(CallStep::description))
            .anyMatch(Guess.NOTIFYING_TASK::matches)
        && !Guess.NOTIFYING_TASK.matches(code.flow().origin().name())
        && hasMainWorkBeside(loss);
  }

  private boolean isSentByBackgroundNotification(Loss loss) {
    return loss.cause() == Cause.UNCONFIRMED_SEND
        && losses.stream()
            .filter(task -> task.step().site().equals(loss.step().site()))
            .filter(
                task -> loss.step().path().stream().anyMatch(it -> task.site().contains(it.site())))
            .anyMatch(this::isBackgroundNotification);
  }

  /** Returns whether work that is no side work stays clear of the place of this loss. */
  private boolean hasMainWorkBeside(Loss loss) {
    List<Loss> here = losses.stream().filter(it -> it.site().equals(loss.site())).toList();
    return work.stream()
        .filter(call -> here.stream().noneMatch(it -> it.step().site().equals(call)))
        .flatMap(call -> code.effectAt(call).stream())
        .anyMatch(effect -> !Harms.isMinor(effect) && SideWork.of(effect).isEmpty());
  }

  /** What a pipeline does alone is its purpose, whatever it is called. */
  private boolean hasOtherWork(Loss loss) {
    return !code.flow().outputs().isEmpty()
        || work.stream()
            .anyMatch(call ->
                !call.equals(loss.step().site())
                    && code.effectAt(call).filter(Harms::isMinor).isEmpty());
  }
}
