package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.EffectKind;
import java.util.List;

/** What the {@code effects} setting says of a call, or of the methods that lead to it. */
public record Declarations(List<DeclaredClient> clients, Invocation call) {
  public static Declarations at(Invocation call) {
    return new Declarations(
        call.engine().semantics(EffectReporter.class).stream()
            .flatMap(reporter -> reporter.declaredClients().stream())
            .toList(),
        call);
  }

  /** Returns whether the receiver is declared to deduplicate on a header or field of this name. */
  public boolean isKey(String name) {
    return clients.stream()
        .filter(client -> client.keys().stream().anyMatch(name::equalsIgnoreCase))
        .anyMatch(client ->
            client.describes(call.typeName())
                || client.describes(call.frame().type().qualifiedName())
                || call.frame().entered().stream()
                    .anyMatch(method -> client.describes(method.owner().qualifiedName())));
  }

  /**
   * Returns whether any class has such a key. A body can be built far from the class that sends it.
   */
  public boolean isKeyAnywhere(String name) {
    return clients.stream()
        .flatMap(client -> client.keys().stream())
        .anyMatch(name::equalsIgnoreCase);
  }

  /** Returns the kinds of effect for which a method around the call is declared safe to repeat. */
  List<EffectKind> repeatableKinds() {
    return clients.stream()
        .filter(client ->
            call.frame().entered().stream()
                .anyMatch(method ->
                    client.isRepeatable(method.declaration().name())
                        && method.owner().lineage().stream()
                            .anyMatch(type -> client.describes(type.qualifiedName()))))
        .map(DeclaredClient::kind)
        .toList();
  }
}
