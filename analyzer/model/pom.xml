<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-analyzer-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>eoslint-model</artifactId>

  <name>eoslint model</name>
  <description>The model of a Kafka application, and the API of the rules that judge it.</description>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <configuration>
            <!-- The types that are marked as API. -->
            <sourceFileIncludes>
              <include>dev/eoslint/analyzer/model/Api.java</include>
              <include>dev/eoslint/analyzer/model/ClientConfig.java</include>
              <include>dev/eoslint/analyzer/model/Consumer.java</include>
              <include>dev/eoslint/analyzer/model/Counterexample.java</include>
              <include>dev/eoslint/analyzer/model/CoverageGap.java</include>
              <include>dev/eoslint/analyzer/model/EvidenceClass.java</include>
              <include>dev/eoslint/analyzer/model/Grounds.java</include>
              <include>dev/eoslint/analyzer/model/KafkaApplication.java</include>
              <include>dev/eoslint/analyzer/model/Producer.java</include>
              <include>dev/eoslint/analyzer/model/Site.java</include>
              <include>dev/eoslint/analyzer/model/guarantee/*Verdict.java</include>
              <include>dev/eoslint/analyzer/rule/Confidence.java</include>
              <include>dev/eoslint/analyzer/rule/Finding.java</include>
              <include>dev/eoslint/analyzer/rule/FixIntent.java</include>
              <include>dev/eoslint/analyzer/rule/Problem.java</include>
              <include>dev/eoslint/analyzer/rule/Rule.java</include>
              <include>dev/eoslint/analyzer/rule/RuleDescription.java</include>
              <include>dev/eoslint/analyzer/rule/RuleInfo.java</include>
              <include>dev/eoslint/analyzer/rule/RuleSet.java</include>
              <include>dev/eoslint/analyzer/rule/Severity.java</include>
            </sourceFileIncludes>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
