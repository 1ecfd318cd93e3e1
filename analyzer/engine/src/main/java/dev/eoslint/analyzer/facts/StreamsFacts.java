package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.DroppingHandler;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects what the dialects see of Kafka Streams over all executions. */
public final class StreamsFacts {

  private final List<ClientFact> applications = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final Set<Setting> guarantees = new LinkedHashSet<>();
  private final Set<DroppingHandler> droppingHandlers = new LinkedHashSet<>();
  private final Set<Output> outputs = new LinkedHashSet<>();
  private final Map<Site, String> storeLookups = new HashMap<>();
  private final Map<String, Site> unloggedStores = new HashMap<>();

  StreamsFacts() {}

  /**
   * Code that a topology runs for each record.
   *
   * @param operator class and method that it is given to, for people
   * @param processing what it does
   */
  public record Step(String operator, PipelineFact processing) {}

  /**
   * A topic that a topology writes to.
   *
   * @param site the call that says so
   * @param topic the topic, as far as it is known
   */
  public record Output(Site site, Value topic) {}

  /** Remembers a call by which a processor gets the state store of a name. */
  public void addStoreLookup(Site call, String store) {
    storeLookups.put(call, store);
  }

  /** Remembers a call that turns off the changelog of a state store. */
  public void addUnloggedStore(Site call, String store) {
    unloggedStores.putIfAbsent(store, call);
  }

  /** Returns a call that turns off a changelog, if no store that a class gets has one. */
  public Optional<Site> changelogSwitchOf(Site processor) {
    List<String> used =
        storeLookups.keySet().stream()
            .filter(processor::contains)
            .sorted()
            .map(storeLookups::get)
            .toList();
    return used.stream()
        .findFirst()
        .filter(any -> unloggedStores.keySet().containsAll(used))
        .map(unloggedStores::get);
  }

  /** Remembers an application. */
  public void addApplication(ClientFact application) {
    applications.add(application);
  }

  /** Remembers code that a topology runs for each record. */
  public void addStep(String operator, PipelineFact processing) {
    steps.add(new Step(operator, processing));
  }

  /** Returns the code of a topology that {@code frame} belongs to. */
  public Optional<PipelineFact> stepAround(Frame frame) {
    return frame.scopes().stream()
        .flatMap(
            scope -> steps.stream().map(Step::processing).filter(processing -> processing == scope))
        .findFirst();
  }

  /** Remembers a topic that a topology writes to. */
  public void addOutput(Output output) {
    outputs.add(output);
  }

  /** Remembers what is written into some map under {@code processing.guarantee}. */
  public void addGuarantee(Setting guarantee) {
    guarantees.add(guarantee);
  }

  /** Remembers an exception handler of the project that drops records. */
  public void addDroppingHandler(DroppingHandler handler) {
    droppingHandlers.add(handler);
  }

  public List<ClientFact> applications() {
    return Merging.merged(applications);
  }

  /** Returns each application as often as an execution has seen it. */
  public List<ClientFact> sightings() {
    return List.copyOf(applications);
  }

  public List<Step> steps() {
    return List.copyOf(steps);
  }

  public List<Setting> guarantees() {
    return List.copyOf(guarantees);
  }

  public List<Output> outputs() {
    return List.copyOf(outputs);
  }

  public List<DroppingHandler> droppingHandlers() {
    return List.copyOf(droppingHandlers);
  }
}
