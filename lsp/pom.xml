<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>eoslint-lsp</artifactId>

  <name>eoslint language server</name>
  <description>Serves findings and fixes to editors over the Language Server Protocol.</description>

  <dependencies>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-analyzer</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-reports</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.lsp4j</groupId>
      <artifactId>org.eclipse.lsp4j</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-rules</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <configuration>
          <sources>
            <source>../analyzer/analyzer/src/testFixtures/java</source>
          </sources>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
