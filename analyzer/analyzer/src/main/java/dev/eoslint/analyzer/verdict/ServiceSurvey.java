package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.DeployedModel;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsApplication;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.TransactionalWrites;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out what other repositories need to know. Nothing in it comes from a peer or from {@code
 * transactionalTopics}.
 */
public final class ServiceSurvey {

  private static final String ISOLATION = "isolation.level";
  private static final Pattern ADDRESS = Pattern.compile("[\\w.-]{1,253}(?::\\d{1,5})?");

  private final KafkaApplication application;
  private final UnaryOperator<String> mask;
  private final Map<ApplicationModule, Draft> drafts =
      new TreeMap<>(Comparator.comparing(ApplicationModule::root));

  private record Draft(Set<Service.Write> writes, Set<Service.Read> reads, Set<Service.Id> ids) {}

  private record Name(String text, Service.Naming naming) {}

  private ServiceSurvey(KafkaApplication application, UnaryOperator<String> mask) {
    this.application = application;
    this.mask = mask;
  }

  /**
   * Returns the modules that have clients, in the order of their folders.
   *
   * @param deployed its environments, each of which can give a pipeline other topics
   * @param mask removes credentials from a text
   * @param folder gives what ids call the folder of a module
   * @param reported whether the run reports on a file
   */
  public static List<Service> of(
      KafkaApplication application,
      List<DeployedModel> deployed,
      UnaryOperator<String> mask,
      UnaryOperator<String> folder,
      Predicate<String> reported) {
    ServiceSurvey survey = new ServiceSurvey(application, mask);
    survey.addWrites();
    survey.addReads(
        deployed.stream()
            .flatMap(each -> NamedPipeline.of(each.application().flows(), mask, folder).stream())
            .toList());
    application.producers().forEach(survey::addIds);
    return survey.drafts.entrySet().stream()
        .map(each -> survey.service(each.getKey(), each.getValue(), folder, reported))
        .filter(
            each -> !each.writes().isEmpty() || !each.reads().isEmpty() || !each.ids().isEmpty())
        .toList();
  }

  private Service service(
      ApplicationModule module,
      Draft draft,
      UnaryOperator<String> folder,
      Predicate<String> reported) {
    Predicate<Site> kept = site -> reported.test(module.root()) || reported.test(site.file());
    return new Service(
        folder.apply(module.root()),
        module.names().stream().map(mask).toList(),
        application.deployments().stream()
            .anyMatch(each -> each.module().equals(Optional.of(module))),
        sorted(draft.writes(), Service.Write::topic, Service.Write::site, kept),
        sorted(draft.reads(), Service.Read::topic, Service.Read::site, kept),
        sorted(draft.ids(), Service.Id::text, Service.Id::site, kept));
  }

  private static <T> List<T> sorted(
      Set<T> items, Function<T, String> name, Function<T, Site> site, Predicate<Site> kept) {
    return items.stream()
        .filter(item -> kept.test(site.apply(item)))
        .sorted(Comparator.comparing(name).thenComparing(site))
        .toList();
  }

  private Draft draft(ApplicationModule module) {
    return drafts.computeIfAbsent(
        module,
        first -> new Draft(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>()));
  }

  private void addWrites() {
    TransactionalWrites writes = new TransactionalWrites(application);
    Set<Site> inScopes = new HashSet<>();
    for (TransactionScope scope : application.transactions()) {
      for (Action.Send send : scope.sends()) {
        inScopes.add(send.site());
        scope
            .producer()
            .ifPresent(
                it -> addWrite(it.module(), send.topic(), true, Optional.of(it), send.site()));
      }
    }
    for (Flow flow : application.flows()) {
      for (Flow.Output output : flow.outputs()) {
        // A helper can send for a transactional producer and for a plain one.
        boolean transactional =
            writes.includes(output) || (inScopes.contains(output.site()) && isSentInScope(output));
        addWrite(
            flow.module(),
            output.topic(),
            transactional,
            output.producer().map(Client.class::cast).or(() -> streamsOf(flow)),
            output.site());
      }
    }
  }

  private boolean isSentInScope(Flow.Output output) {
    return application.transactions().stream()
        .filter(scope ->
            scope.producer().isEmpty()
                || output.producer().isEmpty()
                || scope.producer().equals(output.producer()))
        .flatMap(scope -> scope.sends().stream())
        .anyMatch(
            send -> send.site().equals(output.site()) && send.topic().sameMeaning(output.topic()));
  }

  private void addWrite(
      ApplicationModule module,
      Value topic,
      boolean transactional,
      Optional<Client> client,
      Site site) {
    boolean inProduction =
        transactional && client.filter(ServiceSurvey::isTransactionalOnlyInDevelopment).isEmpty();
    Servers servers = servers(client);
    names(topic)
        .map(name -> new Service.Write(name.text(), name.naming(), inProduction, servers, site))
        .forEach(write -> draft(module).writes().add(write));
  }

  private static boolean isTransactionalOnlyInDevelopment(Client client) {
    return client instanceof Producer producer
        && !producer.identities().isEmpty()
        && producer.identities().stream()
            .noneMatch(id -> Environments.holdsInProduction(producer, id));
  }

  private void addReads(List<NamedPipeline> pipelines) {
    Map<Site, List<NamedPipeline>> byConsumer = new HashMap<>();
    for (NamedPipeline pipeline : pipelines) {
      for (Flow flow : pipeline.flows()) {
        if (flow.consumer().isPresent()) {
          Site creation = flow.consumer().get().creation();
          byConsumer.computeIfAbsent(creation, first -> new ArrayList<>()).add(pipeline);
        } else {
          addReads(flow, pipeline.id());
        }
      }
    }
    for (Consumer consumer : application.consumers()) {
      if (consumer.readsRecords() || consumer.subscribes()) {
        addReads(consumer, byConsumer.getOrDefault(consumer.creation(), List.of()));
      }
    }
  }

  private void addReads(Consumer consumer, List<NamedPipeline> pipelines) {
    SettingValue level =
        SettingValue.of(
            Environments.inProduction(consumer, ISOLATION),
            ISOLATION,
            "read_uncommitted",
            consumer.creation());
    String written = level.text().orElse("").replace('-', '_');
    String group = text(consumer, "group.id");
    Servers servers = servers(Optional.of(consumer));
    Service.Isolation isolation =
        Stream.of(Service.Isolation.values())
            .filter(each -> written.equalsIgnoreCase(each.name()))
            .findFirst()
            .orElse(Service.Isolation.UNKNOWN);
    List<Value> topics = consumer.topics().isEmpty() ? List.of(Value.unknown()) : consumer.topics();
    for (Name name : topics.stream().flatMap(this::names).toList()) {
      List<String> ids =
          pipelines.stream()
              .filter(each -> each.first().module().equals(consumer.module()))
              .filter(each ->
                  each.first().inputs().stream().flatMap(this::names).anyMatch(name::equals))
              .map(NamedPipeline::id)
              .distinct()
              .toList();
      Service.Read read =
          new Service.Read(
              name.text(), name.naming(), group, isolation, servers, ids, level.site());
      draft(consumer.module()).reads().add(read);
    }
  }

  /** Kafka Streams and some frameworks create the consumer themselves. */
  private void addReads(Flow flow, String id) {
    Optional<Client> streams = streamsOf(flow);
    String group = streams.map(client -> text(client, "application.id")).orElse("");
    Service.Isolation isolation =
        flow.claims().stream().anyMatch(claim -> claim.fact() == Claim.Input.COMMITTED)
            ? Service.Isolation.READ_COMMITTED
            : Service.Isolation.UNKNOWN;
    for (Name name : flow.inputs().stream().flatMap(this::names).toList()) {
      Service.Read read =
          new Service.Read(
              name.text(),
              name.naming(),
              group,
              isolation,
              servers(streams),
              List.of(id),
              flow.entry());
      draft(flow.module()).reads().add(read);
    }
  }

  /** Returns the application that runs a topology, if its module has only one. */
  private Optional<Client> streamsOf(Flow flow) {
    List<StreamsApplication> inModule =
        application.streams().applications().stream()
            .filter(streams -> streams.module().equals(flow.module()))
            .toList();
    return flow.origin().kind() == Flow.Kind.TOPOLOGY && inModule.size() == 1
        ? Optional.of(inModule.get(0))
        : Optional.empty();
  }

  private void addIds(Producer producer) {
    for (TransactionalIdentity identity : producer.identities()) {
      Service.Id id = Service.Id.of(producer, identity);
      Name name = masked(id.text(), id.naming());
      Servers servers = servers(Optional.of(producer));
      Service.Id shown =
          new Service.Id(
              name.text(), name.naming(), id.kind(), id.production(), servers, id.site());
      draft(producer.module()).ids().add(shown);
    }
  }

  private String text(Client client, String key) {
    return Environments.inProduction(client, key).stream()
        .flatMap(config -> SettingResolver.possible(config, key).stream())
        .map(setting -> mask.apply(setting.value().display()))
        .distinct()
        .sorted()
        .collect(Collectors.joining(" or "));
  }

  /** Anything but plain addresses could hold a credential. */
  private Servers servers(Optional<Client> client) {
    return client
        .filter(each ->
            SettingResolver.possible(each, "bootstrap.servers")
                .map(setting -> setting.value().display())
                .allMatch(text -> mask.apply(text).equals(text)))
        .map(Servers::of)
        .filter(servers -> servers.addresses().stream().allMatch(ADDRESS.asMatchPredicate()))
        .orElse(Servers.UNKNOWN);
  }

  private Stream<Name> names(Value topic) {
    if (topic instanceof Value.OneOf choice) {
      return choice.alternatives().stream().flatMap(this::names);
    }
    Service.Naming naming =
        topic.text().isPresent() ? Service.Naming.CONSTANT : Service.Naming.DEFAULT;
    return Topics.of(topic)
        .map(each -> masked(each.name(), each.resolved() ? naming : Service.Naming.OPEN));
  }

  /** Two repositories can have the same mask for different secrets. */
  private Name masked(String text, Service.Naming naming) {
    String shown = mask.apply(text);
    return new Name(shown, shown.equals(text) ? naming : Service.Naming.OPEN);
  }
}
