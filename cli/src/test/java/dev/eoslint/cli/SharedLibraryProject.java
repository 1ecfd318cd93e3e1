package dev.eoslint.cli;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A build in {@code backend/} with a library and two services that use it. Both are correct and
 * transactional, and only {@code rentals} charges deposits.
 */
final class SharedLibraryProject {

  static final String RENTALS = "backend/rentals";
  static final String REPAIRS = "backend/repairs";
  static final String LIBRARY = "backend/common";
  static final String SOURCES = "/src/main/java/bikes/";
  static final String PROPERTIES = "/src/main/resources/application.properties";
  static final String CLIENT = LIBRARY + SOURCES + "Deposits.java";
  static final String CHARGE = "deposits.charge(ride);";
  static final String KEYLESS = CLIENT + " external-effect-in-transaction";

  private SharedLibraryProject() {}

  static ScratchProject create(Path folder) throws Exception {
    ScratchProject project = new ScratchProject(folder.toRealPath());
    project.git("init", "-qb", "main");
    project.write(
        "backend/pom.xml",
        pom(
            "bikes",
            "<packaging>pom</packaging><modules><module>common</module><module>rentals</module><module>repairs</module></modules>"));
    project.write(LIBRARY + "/pom.xml", pom("common", ""));
    project.write(
        CLIENT,
        """
        package bikes;
        import org.springframework.web.client.RestClient;
        @org.springframework.stereotype.Component
        public class Deposits {
          public record Ride(String eventId) {}
          private final RestClient http = RestClient.create("https://bank.example.com");
          public void charge(Ride ride) {
            http.post().uri("/deposits").header("Idempotency-Key", ride.eventId()).body(ride).retrieve().toBodilessEntity();
          }
        }
        """);
    addService(project, "rentals");
    addService(project, "repairs");
    addListener(project, RENTALS, "Starts", CHARGE);
    addListener(project, REPAIRS, "Damages", "");
    return project;
  }

  static void removeKey(ScratchProject project) throws IOException {
    project.replace(CLIENT, ".header(\"Idempotency-Key\", ride.eventId())", "");
  }

  static void addService(ScratchProject project, String name) throws IOException {
    String folder = "backend/" + name;
    project.write(
        folder + "/pom.xml",
        pom(
            name,
            "<dependencies><dependency><groupId>bikes</groupId><artifactId>common</artifactId><version>1</version></dependency></dependencies>"));
    project.write(
        folder + SOURCES + "App.java",
        "package bikes; @org.springframework.boot.autoconfigure.SpringBootApplication class App {}");
    project.write(
        folder + PROPERTIES,
        Repositories.COMMITTED + Repositories.PREFIX + name + "-${HOSTNAME:${random.uuid}}-\n");
  }

  /** Removes the id's prefix, which is not checked in a service without a transaction. */
  static void turnOffTransactions(ScratchProject project, String module) throws IOException {
    project.write(module + PROPERTIES, Repositories.COMMITTED);
  }

  /** Adds a listener that reads the topic {@code name}, and writes {@code name-done}. */
  static void addListener(ScratchProject project, String module, String name, String work)
      throws IOException {
    project.write(
        module + SOURCES + name + ".java",
        """
        package bikes;
        import org.springframework.beans.factory.annotation.Autowired;
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.kafka.core.KafkaTemplate;
        @org.springframework.stereotype.Component
        class %1$s {
          @Autowired Deposits deposits;
          @Autowired KafkaTemplate<String, String> kafka;
          @KafkaListener(topics = "%1$s", groupId = "%1$s")
          void on(Deposits.Ride ride) {
            %2$s
            kafka.send("%1$s-done", ride.eventId());
          }
        }
        """
            .formatted(name, work));
  }

  private static String pom(String name, String more) {
    return Repositories.pom("bikes", name).replace("</project>", more + "</project>");
  }
}
