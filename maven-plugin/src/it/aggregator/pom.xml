<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.shelfwise</groupId>
  <artifactId>all</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>

  <description>Lists a module that does not inherit from it.</description>

  <modules>
    <module>relay</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <groupId>dev.eoslint</groupId>
        <artifactId>eoslint-maven-plugin</artifactId>
        <version>@project.version@</version>
        <configuration>
          <kafkaVersion>3.9</kafkaVersion>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
