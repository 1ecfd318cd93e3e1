package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.AttachedFile.Loading;
import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the files that Spring Boot loads: from its default locations, and from those that the
 * variables of an environment add or put in their place.
 *
 * <p>Source: "External Application Properties" in the reference of Spring Boot.
 */
final class ConfigLocations {
  private static final String REPLACING = "spring.config.location";
  private static final List<String> PROPERTIES =
      List.of(
          REPLACING,
          "spring.config.additional-location",
          "spring.config.import",
          "micronaut.config.files");

  private static final int PACKAGED = 0;
  private static final int BESIDE_SOURCES = 1;
  private static final int MOUNTED = 2;
  private static final int STATED = Integer.MAX_VALUE;

  private final List<RankedLayer> layers = new ArrayList<>();
  private final ConfigImports imports;
  private boolean complete = true;
  private boolean hasUnseenLocation;
  private int lastNamed = MOUNTED;

  ConfigLocations(
      List<ConfigFile> files, List<AttachedFile> attached, EnvironmentVariables variables) {
    this.imports =
        ConfigImports.of(
            Stream.concat(
                    files.stream(),
                    attached.stream()
                        .filter(file -> !file.folder().isEmpty() && file.content().complete())
                        .map(ConfigLocations::atMount))
                .toList());
    variables.ofProperty("spring.config.name").flatMap(Value::text).ifPresent(this::addOtherNames);
    for (String property : PROPERTIES) {
      variables
          .ofProperty(property)
          .ifPresent(value ->
              value
                  .textByDefault()
                  .ifPresentOrElse(this::addNamed, () -> hasUnseenLocation = true));
    }
    boolean mayLoadAnyMount =
        PROPERTIES.stream()
            .flatMap(property -> variables.ofProperty(property).stream())
            .anyMatch(value -> value.textByDefault().isEmpty());
    // A location that is not at hand is often a copy of the packaged file in the image.
    boolean replaced =
        variables.ofProperty(REPLACING).flatMap(Value::text).isPresent()
            && !hasUnseenLocation
            && !layers.isEmpty();
    if (!replaced) {
      files.forEach(this::addOwn);
    }
    for (AttachedFile file : attached) {
      if (file.loading() == Loading.ALWAYS) {
        addAttached(file, STATED, layers.size() + 1);
      } else if (file.loading() == Loading.IMPORTED) {
        addAttached(file, PACKAGED, layers.size() + 1);
      } else if (mayLoadAnyMount && !SpringEnvironment.reads(file.name())) {
        addAttached(
            new AttachedFile(
                "application.yml",
                "",
                file.loading(),
                file.content().mapValues(any -> Layer.UNKNOWN)),
            lastNamed + 1,
            0);
      } else if (hasUnseenLocation || (file.loading() != Loading.IF_NAMED && !replaced)) {
        addAttached(file, MOUNTED, 0);
      }
    }
  }

  List<RankedLayer> layers() {
    return List.copyOf(layers);
  }

  ConfigImports imports() {
    return imports;
  }

  /** Returns whether each file that has to be loaded was read whole. */
  boolean complete() {
    return complete;
  }

  /**
   * The default locations are searched for these names. Whether they lack {@code application} is
   * not checked.
   */
  private void addOtherNames(String names) {
    for (String folder :
        List.of("classpath:/", "classpath:/config/", "file:./", "file:./config/")) {
      SpringNames.itemsOf(names).stream()
          .filter(name -> !name.equals("application"))
          .forEach(name ->
              ConfigImports.filesCalled(ConfigImports.OPTIONAL + folder + name)
                  .forEach(this::addNamed));
    }
  }

  /** Commas separate locations, and semicolons the members of one. */
  private void addNamed(String locations) {
    for (String group : SpringNames.itemsOf(locations)) {
      lastNamed++;
      for (String location : group.split(";")) {
        List<Layer> found = imports.layersAt(location, "");
        found.forEach(layer ->
            layers.add(
                new RankedLayer(
                    new SpringFile(false, true, layer.fileProfile(), 0, 0),
                    layer,
                    lastNamed,
                    layers.size())));
        if (found.isEmpty()
            && !location.startsWith(ConfigImports.OPTIONAL)
            && !location.startsWith(ConfigImports.CLASS_PATH)) {
          hasUnseenLocation = true;
          complete = false;
        }
      }
    }
  }

  private void addOwn(ConfigFile file) {
    complete &=
        file.complete()
            || Stream.concat(
                    file.documents().stream().map(ConfigDocument::path),
                    file.notices().stream().map(notice -> notice.site().file()))
                .noneMatch(SpringEnvironment::reads);
    for (ConfigDocument document : file.documents()) {
      SpringFile.of(document.path())
          .ifPresent(
              named -> add(named, document, named.external() ? BESIDE_SOURCES : PACKAGED, 0));
    }
  }

  private void addAttached(AttachedFile file, int location, int sequence) {
    SpringFile.of(file.folder() + file.name())
        .ifPresent(named -> {
          complete &= file.content().complete();
          atMount(file).documents().forEach(document -> add(named, document, location, sequence));
        });
  }

  private void add(SpringFile file, ConfigDocument document, int location, int sequence) {
    layers.add(new RankedLayer(file, Layer.of(document, file.profile()), location, sequence));
  }

  private static ConfigFile atMount(AttachedFile file) {
    return file.folder().isEmpty()
        ? file.content()
        : file.content().renamed(ConfigImports.CONTAINER + file.folder() + file.name());
  }
}
