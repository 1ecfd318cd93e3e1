<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.shelfwise</groupId>
  <artifactId>shop</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>

  <description>Only 'relay' has a word of Kafka. It calls 'payments', and a jar of a jar gives 'portal' Kafka settings.</description>

  <modules>
    <module>website</module>
    <module>catalog</module>
    <module>portal</module>
    <module>payments</module>
    <module>relay</module>
  </modules>

  <repositories>
    <repository>
      <id>central</id>
      <url>file://${maven.multiModuleProjectDirectory}/repository</url>
      <releases>
        <checksumPolicy>ignore</checksumPolicy>
      </releases>
    </repository>
  </repositories>

  <build>
    <plugins>
      <plugin>
        <groupId>dev.eoslint</groupId>
        <artifactId>eoslint-maven-plugin</artifactId>
        <version>@project.version@</version>
      </plugin>
    </plugins>
  </build>
</project>
