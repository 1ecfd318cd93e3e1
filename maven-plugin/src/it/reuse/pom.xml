<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.shelfwise</groupId>
  <artifactId>prices</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>

  <description>Is built several times; its module has a finding.</description>

  <modules>
    <module>relay</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <groupId>dev.eoslint</groupId>
        <artifactId>eoslint-maven-plugin</artifactId>
        <version>@project.version@</version>
        <executions>
          <execution>
            <goals>
              <goal>start</goal>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
