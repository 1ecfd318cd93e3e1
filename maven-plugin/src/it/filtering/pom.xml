<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.shelfwise</groupId>
  <artifactId>stages</artifactId>
  <version>1.0.0</version>
  <packaging>pom</packaging>

  <description>Its module has an id with one part from each source of Maven's values.</description>

  <modules>
    <module>relay</module>
  </modules>

  <properties>
    <a>parent</a>
    <b>parent</b>
    <c>parent</c>
    <d>parent</d>
    <e>parent</e>
    <nested>${e}</nested>
  </properties>

  <build>
    <filters>
      <filter>${maven.multiModuleProjectDirectory}/shared.properties</filter>
    </filters>
    <resources>
      <resource>
        <filtering>true</filtering>
        <directory>src/main/resources</directory>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>dev.eoslint</groupId>
        <artifactId>eoslint-maven-plugin</artifactId>
        <version>@project.version@</version>
        <configuration>
          <!-- The script of this test names the setting, and is no part of the application. -->
          <excludes>**/check-build.groovy</excludes>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>start</goal>
              <goal>check</goal>
            </goals>
            <phase>process-resources</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>prod</id>
      <properties>
        <a>prod</a>
        <b>prod</b>
      </properties>
    </profile>
    <profile>
      <id>with-filter</id>
      <activation>
        <file>
          <exists>${basedir}/own.properties</exists>
        </file>
      </activation>
      <properties>
        <d>file</d>
      </properties>
    </profile>
  </profiles>
</project>
