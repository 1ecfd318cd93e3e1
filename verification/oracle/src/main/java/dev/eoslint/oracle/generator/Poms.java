package dev.eoslint.oracle.generator;

import java.util.List;

/** The build files of the programs. */
final class Poms {

  private static final String PROJECT =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
      $  <groupId>com.acme</groupId>
        <artifactId>billing</artifactId>
        <version>1</version>
        <properties>
          <maven.compiler.release>21</maven.compiler.release>
        </properties>
        <dependencies>
      $  </dependencies>
      </project>
      """;

  private static final String BOOT =
      """
        <parent>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-parent</artifactId>
          <version>3.5.6</version>
          <relativePath/>
        </parent>
      """;

  private Poms() {}

  static String plain() {
    return project("", "org.apache.kafka:kafka-clients:4.1.0", "org.slf4j:slf4j-api:2.0.17");
  }

  static String spring(boolean jpa) {
    return project(
        BOOT,
        "org.postgresql:postgresql",
        "org.springframework.boot:spring-boot-starter-" + (jpa ? "data-jpa" : "jdbc"),
        "org.springframework.boot:spring-boot-starter-web",
        "org.springframework.kafka:spring-kafka");
  }

  private static String project(String parent, String... coordinates) {
    StringBuilder dependencies = new StringBuilder();
    List<String> tags = List.of("groupId", "artifactId", "version");
    for (String dependency : coordinates) {
      String[] parts = dependency.split(":");
      dependencies.append("    <dependency>\n");
      for (int i = 0; i < parts.length; i++) {
        dependencies.append(Code.of("      <$>$</$>\n", tags.get(i), parts[i], tags.get(i)).text());
      }
      dependencies.append("    </dependency>\n");
    }
    return Code.of(PROJECT, parent, dependencies).text();
  }
}
