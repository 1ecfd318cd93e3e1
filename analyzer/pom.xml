<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>eoslint-analyzer-parent</artifactId>
  <packaging>pom</packaging>

  <name>eoslint analyzer parent</name>
  <description>What the layers of the analyzer share.</description>

  <!-- Each depends only on those above it. -->
  <modules>
    <module>model</module>
    <module>inputs</module>
    <module>syntax</module>
    <module>checker</module>
    <module>engine</module>
    <module>dialects</module>
    <module>pipeline</module>
    <module>analyzer</module>
  </modules>

  <dependencies>
    <!-- Only the build needs it, and this scope keeps it from users. -->
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-desugar</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Classes run side by side, with a thread for each core. One that changes the JVM's state needs @Isolated. -->
          <systemPropertyVariables>
            <junit.jupiter.execution.parallel.enabled>true</junit.jupiter.execution.parallel.enabled>
            <junit.jupiter.execution.parallel.mode.classes.default>concurrent</junit.jupiter.execution.parallel.mode.classes.default>
            <junit.jupiter.execution.parallel.config.executor-service>WORKER_THREAD_POOL</junit.jupiter.execution.parallel.config.executor-service>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Active in each layer, and not in this POM, which has no jar. -->
    <profile>
      <id>desugar</id>
      <activation>
        <file>
          <exists>src/main/java</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>desugar</id>
                <phase>package</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
