package dev.eoslint.libraries;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A Spring Boot service with one listener that passes each order on. */
final class Service {
  static final String LISTENER = "src/main/java/shop/orders/Orders.java";
  static final String IMPORTS =
      """
      import java.util.*;
      import org.apache.kafka.clients.consumer.*;
      import org.apache.kafka.clients.producer.*;
      import org.springframework.boot.autoconfigure.*;
      import org.springframework.boot.autoconfigure.condition.*;
      import org.springframework.boot.autoconfigure.kafka.*;
      import org.springframework.context.annotation.*;
      import org.springframework.kafka.annotation.*;
      import org.springframework.kafka.config.*;
      import org.springframework.kafka.core.*;
      import org.springframework.kafka.listener.*;
      """;

  private final Map<String, String> files = new TreeMap<>();

  Service() {
    files.put(
        "pom.xml",
        """
        <project><artifactId>orders</artifactId><parent><groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId><version>3.5.6</version></parent></project>
        """);
    starting("@SpringBootApplication", "");
    listening("", "kafka.send(\"invoices\", order).join();");
    setting("");
  }

  void starting(String annotations, String beans) {
    files.put(
        "src/main/java/shop/orders/Application.java",
        "package shop.orders;\n%s%s class Application { %s }"
            .formatted(IMPORTS, annotations, beans));
  }

  void listening(String members, String body) {
    files.put(
        LISTENER,
        """
        package shop.orders;
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.kafka.core.KafkaTemplate;
        @org.springframework.stereotype.Component class Orders {
          @org.springframework.beans.factory.annotation.Autowired KafkaTemplate<String, String> kafka; %s
          @KafkaListener(topics = "orders", groupId = "orders") void on(String order) {
            %s
          }
        }
        """
            .formatted(members, body));
  }

  void dependingOn(String group, String artifact) {
    String dependencies =
        "<dependencies><dependency><groupId>%s</groupId><artifactId>%s</artifactId></dependency></dependencies>"
            .formatted(group, artifact);
    files.put("pom.xml", files.get("pom.xml").replace("</project>", dependencies + "</project>"));
  }

  void setting(String properties) {
    files.put("src/main/resources/application.properties", properties + "\n");
  }

  Path writeTo(Path folder) throws IOException {
    return new SplitProject(files, Map.of()).writeTo(folder);
  }
}
