package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Producer;

/** Makes the clients of the model from all that was learned of them. */
public interface ModelClients {

  Producer producer(ClientFact fact);

  Consumer consumer(ClientFact fact);
}
