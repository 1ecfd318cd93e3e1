package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.KnownCalls;
import dev.eoslint.analyzer.pipeline.call.Work;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A place that may lose a record, such as a {@code catch} block or an unchecked send, with the
 * sends and writes at risk there. It is the mutable form of a {@link Suspect} during the analysis:
 * code that follows it can still exempt it, as a wait for the send does.
 */
public final class SuspectCandidate {

  private final Suspect.Kind kind;
  private final Site site;
  private final String name;
  private final List<CallStep> path;
  private List<Work> work;
  private boolean remote;
  private Suspect.Form form = Suspect.Form.CALL;
  private boolean post;
  private Optional<Site> store = Optional.empty();
  private Optional<Site> buffer = Optional.empty();
  private Optional<Site> lastHandler = Optional.empty();
  private Optional<Site> tolerated = Optional.empty();
  private Optional<Exemption> exemption = Optional.empty();

  SuspectCandidate(
      Suspect.Kind kind, Site site, String name, List<CallStep> path, Collection<Work> work) {
    this.kind = kind;
    this.site = site;
    this.name = name;
    this.path = path;
    this.work = List.copyOf(work);
  }

  public Suspect.Kind kind() {
    return kind;
  }

  public Site site() {
    return site;
  }

  /** Returns the call or the caught exceptions, for people. */
  public String name() {
    return name;
  }

  public List<CallStep> path() {
    return path;
  }

  /** Returns what can be lost here. The work behind a queue may not be known. */
  public List<Work> work() {
    return work;
  }

  public Optional<Exemption> exemption() {
    return exemption;
  }

  /** Returns the catch-all that follows this handler in the same {@code try}. */
  public Optional<Site> lastHandler() {
    return lastHandler;
  }

  void precedes(Site handler) {
    lastHandler = Optional.of(handler).filter(last -> !last.equals(site));
  }

  /** Returns the block after whose outage this handler simply goes on. */
  public Optional<Site> tolerated() {
    return tolerated;
  }

  void tolerates(Site block) {
    tolerated = Optional.of(block);
  }

  /** Returns where records first enter the buffer that this code drains, or fills as well. */
  public Optional<Site> buffer() {
    return buffer;
  }

  /** A dropped future or an early commit in a drain is a mistake of its own. */
  void follows(Site filling) {
    if (kind != Suspect.Kind.DROPPED_RESULT && kind != Suspect.Kind.COMMIT) {
      buffer = Optional.of(filling).filter(first -> !first.equals(site));
    }
  }

  public boolean handlesDrain() {
    return kind == Suspect.Kind.HANDLER && buffer.isPresent();
  }

  /** Returns the work that the calls among {@code candidates} are. */
  static List<Work> workOf(List<SuspectCandidate> candidates) {
    return candidates.stream()
        .filter(candidate -> candidate.kind == Suspect.Kind.CALL)
        .flatMap(candidate -> candidate.work.stream())
        .filter(work -> work.meaning().role() != KnownCalls.Role.READ)
        .toList();
  }

  /** Exempts it, unless it has an earlier reason. */
  public void exempt(Exemption reason) {
    exemption = exemption.or(() -> Optional.of(reason));
  }

  /** Notes that later code stores or sends the outcome that this handler has only passed on. */
  void noteRecorded() {
    var weaker = List.of(Exemption.NO_WORK, Exemption.TELLS_CALLER, Exemption.REPORTS_FAILURE);
    exemption = exemption.filter(it -> !weaker.contains(it));
    exempt(Exemption.KEPT_LATER);
  }

  /** Returns whether only a failure or a guess at the target of a call leads to it. */
  public boolean isRemote() {
    return remote;
  }

  /** A dropped future is a mistake wherever it is, also in the send to a dead-letter topic. */
  void markRemote() {
    remote = kind != Suspect.Kind.DROPPED_RESULT;
  }

  void endangers(Collection<Work> calls) {
    work = List.copyOf(calls);
  }

  /** Returns whether the failure is told by a response or to a listener, and is not thrown. */
  public boolean isOfResponse() {
    return form == Suspect.Form.FAILED_ITEMS;
  }

  public Suspect.Form form() {
    return form;
  }

  SuspectCandidate as(Suspect.Form other) {
    form = other;
    return this;
  }

  public boolean waitsInMemory() {
    return kind == Suspect.Kind.BUFFER || kind == Suspect.Kind.QUEUE;
  }

  /** Returns whether it is a handler around a processor's {@code forward()}. */
  public boolean catchesForward() {
    return kind == Suspect.Kind.HANDLER
        && work.stream().anyMatch(it -> it.meaning().name().equals(Processors.FORWARD));
  }

  /** Returns whether it posts to a bus, which the search takes for a call that does the work. */
  public boolean isPost() {
    return post;
  }

  void markPost() {
    post = true;
  }

  /** Returns the class of the processor, if this buffer is its state store. */
  public Optional<Site> store() {
    return store;
  }

  void fillsStoreOf(Site processor) {
    store = Optional.of(processor);
  }

  /** Returns the same suspect without its exemption, for a caller that gets to decide anew. */
  public SuspectCandidate reopened() {
    return at(site);
  }

  SuspectCandidate at(Site place) {
    SuspectCandidate again = new SuspectCandidate(kind, place, name, path, work);
    again.form = form;
    again.post = post;
    again.remote = remote;
    again.lastHandler = lastHandler;
    return again;
  }
}
