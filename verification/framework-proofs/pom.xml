<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>eoslint-framework-proofs</artifactId>
  <packaging>pom</packaging>

  <name>eoslint framework proofs</name>
  <description>A wrong and a fixed application for each framework, linted and run on a broker.</description>

  <modules>
    <module>quarkus</module>
    <module>support</module>
    <module>cloud-stream</module>
    <module>connect</module>
    <module>flink</module>
    <module>micronaut</module>
    <module>reactor-kafka</module>
  </modules>

  <properties>
    <!-- Ignoring a future is one of the mistakes, and is right in a transaction. -->
    <error-prone.flags.of-module>-Xep:FutureReturnValueIgnored:OFF</error-prone.flags.of-module>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- These proofs depend on timing, so they run on the JVM that applications get. -->
    <tests.jvm-options/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.eoslint</groupId>
        <artifactId>eoslint-proof-support</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <!-- A framework chooses its own libraries, and none of them is shipped. -->
          <execution>
            <id>dependencies</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
