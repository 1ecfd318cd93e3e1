<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-analyzer-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>eoslint-analyzer</artifactId>

  <name>eoslint analyzer</name>
  <description>Turns a source tree into a model of its Kafka application and runs rules over it.</description>

  <dependencies>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-dialects</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-inputs</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-model</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-pipeline</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-syntax</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-text</artifactId>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <configuration>
            <!-- The types that are marked as API. -->
            <sourceFileIncludes>
              <include>dev/eoslint/analyzer/fix/Fix.java</include>
              <include>dev/eoslint/analyzer/fix/Fixes.java</include>
              <include>dev/eoslint/analyzer/fix/TextEdit.java</include>
              <include>dev/eoslint/analyzer/lint/Coverage.java</include>
              <include>dev/eoslint/analyzer/lint/Guarantees.java</include>
              <include>dev/eoslint/analyzer/lint/LibrarySettings.java</include>
              <include>dev/eoslint/analyzer/lint/LintRequest.java</include>
              <include>dev/eoslint/analyzer/lint/LintResult.java</include>
              <include>dev/eoslint/analyzer/lint/LintSession.java</include>
              <include>dev/eoslint/analyzer/lint/LintSettings.java</include>
              <include>dev/eoslint/analyzer/lint/LintSummary.java</include>
              <include>dev/eoslint/analyzer/lint/Linter.java</include>
              <include>dev/eoslint/analyzer/lint/ProjectFolders.java</include>
              <include>dev/eoslint/analyzer/lint/RuleCatalogue.java</include>
              <include>dev/eoslint/analyzer/lint/RuleGroup.java</include>
              <include>dev/eoslint/analyzer/lint/RuleSelection.java</include>
              <include>dev/eoslint/analyzer/lint/RuleSetting.java</include>
              <include>dev/eoslint/analyzer/lint/SettingsException.java</include>
            </sourceFileIncludes>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <configuration>
          <sources>
            <source>../inputs/src/testFixtures/java</source>
            <source>src/testFixtures/java</source>
          </sources>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
