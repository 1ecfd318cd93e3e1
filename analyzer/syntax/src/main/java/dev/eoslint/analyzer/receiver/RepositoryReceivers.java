package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.Frontend;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The receivers among all modules of a tree. Reads nothing until it is asked. Thread-safe. */
public final class RepositoryReceivers implements KeyReceivers {

  private final Repository repository;
  private final Deferred<List<HttpEndpoint>> endpoints;
  private final Deferred<Gateways> gateways;
  private final Map<KeyedRequest, Optional<Reception>> answers = new HashMap<>();

  /** Takes the whole tree, so that no answer depends on the modules that a run selects. */
  public RepositoryReceivers(
      SourceTree sources,
      Modules modules,
      ModuleFiles files,
      ConfigurationFiles configuration,
      Function<SourceTree, Frontend> frontends) {
    Repository whole = new Repository(sources, modules, files, configuration);
    this.repository = whole;
    this.endpoints = new Deferred<>(() -> HttpEndpoints.in(whole, frontends));
    this.gateways = new Deferred<>(() -> Gateways.in(whole));
  }

  @Override
  public synchronized Optional<Reception> notNamingKeyOf(KeyedRequest request) {
    return answers.computeIfAbsent(request, this::find);
  }

  private Optional<Reception> find(KeyedRequest request) {
    Application sender = Application.of(request.sender(), repository);
    Address address = Address.of(sender.resolve(request.base()), sender.resolve(request.url()));
    if (address.path().isOnlyVariables()) {
      return Optional.empty();
    }
    List<HttpEndpoint> matching = matching(request, address);
    return matching.size() == 1 ? at(matching.get(0), request, address) : Optional.empty();
  }

  /** Returns the endpoints with the request's path, or else those that add a prefix like "/api". */
  private List<HttpEndpoint> matching(KeyedRequest request, Address address) {
    List<HttpEndpoint> candidates =
        endpoints.get().stream()
            .filter(endpoint -> endpoint.accepts(request.verb()))
            .filter(endpoint -> endpoint.paths().stream().anyMatch(address::mayMean))
            .filter(endpoint -> mayReach(address, endpoint.application(), request))
            .toList();
    List<HttpEndpoint> exact =
        candidates.stream()
            .filter(endpoint -> endpoint.paths().stream().anyMatch(address.path()::matches))
            .toList();
    return exact.isEmpty() ? candidates : exact;
  }

  /**
   * Returns whether the host can be {@code receiver}. Paths like "/payments" are common, and a
   * service that has one often calls the same path of another.
   */
  private boolean mayReach(Address address, Application receiver, KeyedRequest request) {
    if (address.host().isEmpty() || receiver.names().stream().anyMatch(address::isNamed)) {
      return true;
    } else if (receiver.parts().contains(request.sender())) {
      return address.isLoopback() && address.port().stream().allMatch(receiver::mayListenOn);
    }
    return address.isInternal()
        && repository.modules().applications().stream()
            .filter(other -> other.names().contains(address.host().orElseThrow()))
            .allMatch(gateways.get()::includes);
  }

  private Optional<Reception> at(HttpEndpoint endpoint, KeyedRequest request, Address address) {
    Application receiver = endpoint.application();
    HeaderName header = HeaderName.of(request.header());
    HeaderUses uses = new HeaderUses(receiver);
    if (uses.read(header, endpoint)) {
      return Optional.empty();
    }
    boolean holdsCall = receiver.parts().contains(repository.modules().owning(request.file()));
    boolean boundElsewhere =
        endpoints.get().stream()
            .anyMatch(other ->
                other.application().mains().equals(receiver.mains())
                    && other.headers().include(header));
    // The sending code and other endpoints name the header for their own use.
    Optional<String> naming =
        holdsCall || boundElsewhere ? Optional.empty() : uses.otherNaming(header);
    boolean mayGoElsewhere =
        address.host().isEmpty() && receiver.parts().contains(request.sender());
    Optional<String> doubt =
        Optional.of("the name of a header that it binds is not known")
            .filter(any -> endpoint.headers().haveUnknownName())
            .or(uses::readingOfAnyHeader)
            .or(() -> naming)
            .or(() -> gateways.get().before(endpoint, header, address))
            .or(() -> UnknownLibraries.of(receiver))
            .or(() ->
                Optional.of("its host is not known, so it may go to another service")
                    .filter(any -> mayGoElsewhere));
    return Optional.of(
        new Reception(
            endpoint.name(),
            endpoint.site(),
            boundElsewhere || (!holdsCall && uses.mention(header)),
            doubt));
  }
}
