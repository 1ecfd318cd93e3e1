package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.microprofile.ProfileProperties;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells whether a bean that Quarkus limits to some builds is in a deployed one that uses Kafka. */
record BuildProfiles(Supplier<MicroProfileConfig> config) {

  boolean includes(TypeSymbol bean, List<Wiring.Endpoint> endpoints) {
    List<String> only = names(bean, "IfBuildProfile", "value", "anyOf", "allOf");
    if (names(bean, "UnlessBuildProfile", "value", "anyOf").contains("prod")
        || names(bean, "IfBuildProfile", "allOf").stream()
            .anyMatch(Environments::isNeverDeployed)) {
      return false;
    }
    return only.isEmpty()
        || only.stream()
            .filter(name -> !Environments.isNeverDeployed(name))
            .map(this::propertiesOf)
            .anyMatch(build -> endpoints.stream().anyMatch(end -> mayBeKafka(end, build)));
  }

  private static List<String> names(TypeSymbol bean, String annotation, String... members) {
    return bean.declaration().annotations().stream()
        .filter(each -> each.simpleName().equals(annotation))
        .flatMap(each -> Stream.of(members).map(member -> AnnotationValue.of(each, member, bean)))
        .flatMap(Optional::stream)
        .flatMap(value -> value.elements().stream())
        .flatMap(name -> name.text().stream())
        .toList();
  }

  private ProfileProperties propertiesOf(String profile) {
    return config.get().profiles().stream()
        .filter(build -> build.profile().filter(profile::equals).isPresent())
        .findFirst()
        .orElse(config.get().byDefault());
  }

  /** Where only other profiles name Kafka, a channel without a connector does not get it. */
  private boolean mayBeKafka(Wiring.Endpoint end, ProfileProperties build) {
    List<ProfileProperties> all = config.get().profiles();
    return new Attributes(end.direction(), end.channel(), build)
        .own("connector")
        .map(named -> named.usualText().stream().allMatch(Attributes.KAFKA_CONNECTOR::equals))
        .orElseGet(() -> namesKafka(build) || all.stream().noneMatch(BuildProfiles::namesKafka));
  }

  private static boolean namesKafka(ProfileProperties build) {
    return build.under("mp.messaging.").values().stream()
        .anyMatch(property -> property.is(Attributes.KAFKA_CONNECTOR));
  }
}
