<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>eoslint-rules</artifactId>

  <name>eoslint rules</name>
  <description>The rules, which judge the model of a Kafka application.</description>

  <dependencies>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-model</artifactId>
    </dependency>
    <!-- Only the build needs it, and this scope keeps it from users. -->
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-desugar</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <configuration>
            <!-- Only the packages of the Java API: a release counts against Maven Central's allowance. -->
            <sourceFileIncludes>
              <include>dev/eoslint/rules/*.java</include>
            </sourceFileIncludes>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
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
</project>
