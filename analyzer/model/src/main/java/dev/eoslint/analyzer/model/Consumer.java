package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * A consumer that the application creates or lets a framework create.
 *
 * @param creation where it is created: the constructor call, the factory of the application, the
 *     listener annotation, or the configuration file that describes it
 * @param framework who drives it
 * @param configs its configuration, once per profile; at least one, the base first
 * @param topics what it subscribes to or is assigned, as far as the sources show
 * @param subscribes whether it is seen to subscribe, so that the group assigns its partitions
 * @param keepsPositions whether the code itself sets the positions
 * @param readsRecords whether it is seen to read records, and not only to ask for offsets or
 *     metadata
 * @param copies how many with the same {@code group.instance.id} live in one process at the same
 *     time
 * @param module the module that owns it
 * @param topicPatterns the regular expressions that it subscribes to
 */
@Api
public record Consumer(
    @Api Site creation,
    Framework framework,
    @Api List<ClientConfig> configs,
    List<Value> topics,
    boolean subscribes,
    boolean keepsPositions,
    boolean readsRecords,
    Copies copies,
    ApplicationModule module,
    List<String> topicPatterns)
    implements Client {

  /**
   * Returns whether it has a group whatever its settings show. A listener container takes one from
   * the listener or from its own properties, and cannot commit in a transaction without it.
   */
  public boolean getsGroupFromContainer() {
    return framework.managesClients() && !framework.takesCheckpoints();
  }

  /** Copies the lists. */
  public Consumer {
    configs = List.copyOf(configs);
    topics = List.copyOf(topics);
    topicPatterns = List.copyOf(topicPatterns);
  }
}
