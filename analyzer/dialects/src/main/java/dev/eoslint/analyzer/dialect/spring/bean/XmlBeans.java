package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The XML bean definitions that name Kafka. They are not read, so a bean of Boot that they may
 * replace is unknown.
 */
@TextParser
public final class XmlBeans {

  private static final Pattern KAFKA =
      Pattern.compile(
          "(?:apache|springframework|integration)[./]kafka|bootstrap\\.servers|transactional\\.id");
  private static final Pattern PRODUCERS = Pattern.compile("Kafka(?:ProducerFactory|Template)");
  private static final Pattern CONSUMERS = Pattern.compile("KafkaConsumerFactory");
  private static final Pattern CONTAINERS =
      Pattern.compile(
          "Kafka(?:ConsumerFactory|ListenerContainerFactory|ProducerFactory|TransactionManager)|kafka\\.listener\\.\\w*(?:Handler|Processor)");
  private static final Pattern TRANSACTIONS =
      Pattern.compile("(?i)transaction(?:al)?[._-]?id|KafkaTransactionManager");

  private record Definitions(Site site, String text) {}

  private final List<Definitions> files = new ArrayList<>();
  private final boolean loaded;

  XmlBeans(JavaProject project) {
    for (SourceFile file : project.sources().mattering(FileKind.XML)) {
      if (!file.test() && !file.isInLibrary() && !file.name().equals("pom.xml")) {
        add(project.sources().text(file));
      }
    }
    // Without Boot, a web.xml or a server can load them.
    this.loaded =
        !files.isEmpty()
            && (project.mentions("ImportResource") || !project.mentions("SpringBootApplication"));
  }

  private void add(SourceText file) {
    String text = file.withoutComments().content();
    Matcher kafka = KAFKA.matcher(text);
    if ((text.contains("<beans") || text.contains("springframework.org/schema/beans"))
        && kafka.find()) {
      files.add(new Definitions(file.site(kafka.start(), kafka.end()), text));
    }
  }

  /** Returns where a producer factory or template may be defined. */
  public Optional<Site> producers() {
    return naming(PRODUCERS);
  }

  /** Returns whether a consumer factory may be defined. */
  public boolean mayDefineConsumers() {
    return naming(CONSUMERS).isPresent();
  }

  /** Returns whether the container factory, or a bean that Boot builds it from, may be defined. */
  public boolean maySetUpContainers() {
    return naming(CONTAINERS).isPresent();
  }

  /** Returns whether a transactional id or Kafka's transaction manager is named. */
  public boolean mayBeTransactional() {
    return naming(TRANSACTIONS).isPresent();
  }

  /** Returns one gap for each file. */
  public List<CoverageGap> gaps() {
    return files.stream()
        .map(file ->
            new CoverageGap(
                file.site(),
                CoverageGap.Kind.UNRESOLVED_FACTORY,
                "Spring's XML bean definitions are not read, so the Kafka beans in this file were not checked.",
                "Define these beans in Java or with spring.kafka properties, or review them yourself."))
        .toList();
  }

  private Optional<Site> naming(Pattern bean) {
    return files.stream()
        .filter(file -> loaded && bean.matcher(file.text()).find())
        .map(Definitions::site)
        .findFirst();
  }
}
