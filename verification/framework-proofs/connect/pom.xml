<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-framework-proofs</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>eoslint-connect-proofs</artifactId>

  <name>eoslint Kafka Connect proofs</name>
  <description>A Connect cluster with mistakes and one with their fixes, linted and run on a broker.</description>

  <properties>
    <version.connect>4.4.0</version.connect>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-broker-proofs</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-proof-support</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-api</artifactId>
      <version>${version.connect}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-runtime</artifactId>
      <version>${version.connect}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${version.connect}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
