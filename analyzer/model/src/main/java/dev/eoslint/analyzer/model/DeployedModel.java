package dev.eoslint.analyzer.model;

import java.util.Map;

/**
 * The model of a project in which each application has one of its environments.
 *
 * @param environments their names, for the modules that have named ones
 */
public record DeployedModel(
    Map<ApplicationModule, String> environments, KafkaApplication application) {

  /** Returns the same among the services of other repositories. */
  public DeployedModel withPeers(Peers peers) {
    return new DeployedModel(environments, application.withPeers(peers));
  }
}
