package dev.eoslint.differential.environments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.springframework.boot.autoconfigure.kafka.KafkaProperties;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.boot.env.SpringApplicationJsonEnvironmentPostProcessor;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;

/**
 * Asks the real Spring Boot for the settings of a pod, without a JVM of its own.
 *
 * @param resources stands for the class path
 * @param root stands for the root of the pod's file system
 */
record Boot(Path resources, Path root, String workingFolder) implements ResourceLoader {

  Map<Setting, String> settings(Pod pod) throws IOException {
    Documents.write(root, pod.files());
    KafkaProperties kafka =
        Binder.get(environment(pod)).bindOrCreate("spring.kafka", KafkaProperties.class);
    Map<String, Object> consumer = kafka.buildConsumerProperties(null);
    // The listener container turns auto-commit off unless it is set.
    Object autoCommit = consumer.getOrDefault(Setting.AUTO_COMMIT.key, false);
    String prefix =
        Objects.requireNonNull(kafka.getProducer().getTransactionIdPrefix(), "no transactions");
    return Map.of(
        Setting.ISOLATION,
        consumer.get(Setting.ISOLATION.key).toString(),
        Setting.AUTO_COMMIT,
        autoCommit.toString(),
        Setting.ID,
        prefix);
  }

  /** Takes the steps of {@code SpringApplication.prepareEnvironment}, in their order. */
  private StandardEnvironment environment(Pod pod) {
    StandardEnvironment environment = new StandardEnvironment();
    MutablePropertySources sources = environment.getPropertySources();
    String variables = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    sources.replace(
        variables, new SystemEnvironmentPropertySource(variables, new TreeMap<>(pod.variables())));
    String properties = StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME;
    sources.replace(properties, new MapPropertySource(properties, systemProperties(pod)));
    sources.addFirst(new SimpleCommandLinePropertySource(pod.args().toArray(String[]::new)));
    ConfigurationPropertySources.attach(environment);
    RandomValuePropertySource.addToEnvironment(environment);
    new SpringApplicationJsonEnvironmentPostProcessor().postProcessEnvironment(environment, null);
    ConfigDataEnvironmentPostProcessor.applyTo(environment, this, null);
    return environment;
  }

  private static Map<String, Object> systemProperties(Pod pod) {
    Map<String, Object> properties = new TreeMap<>();
    for (String option : pod.variables().getOrDefault("JAVA_TOOL_OPTIONS", "").split("\\s+")) {
      if (option.startsWith("-D")) {
        String[] parts = option.substring(2).split("=", 2);
        properties.put(parts[0], parts[1]);
      }
    }
    return properties;
  }

  @Override
  public Resource getResource(String location) {
    String path = location.substring(location.indexOf(':') + 1);
    if (location.startsWith(CLASSPATH_URL_PREFIX)) {
      return new FileSystemResource(resources + "/" + path);
    }
    return new FileSystemResource(root + (path.startsWith("/") ? "" : workingFolder + "/") + path);
  }

  @Override
  public ClassLoader getClassLoader() {
    return Boot.class.getClassLoader();
  }
}
