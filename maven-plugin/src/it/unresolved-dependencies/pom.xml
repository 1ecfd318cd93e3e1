<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.shelfwise</groupId>
  <artifactId>prices</artifactId>
  <version>1.0.0</version>

  <description>A mistake in a jar, between two dependencies that do not resolve.</description>

  <repositories>
    <repository>
      <id>central</id>
      <url>file://${project.basedir}/repository</url>
      <releases>
        <checksumPolicy>ignore</checksumPolicy>
      </releases>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>com.shelfwise</groupId>
      <artifactId>test-kit</artifactId>
      <version>[1,)</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.shelfwise</groupId>
      <artifactId>price-settings</artifactId>
      <version>1.0</version>
    </dependency>
    <dependency>
      <groupId>com.shelfwise</groupId>
      <artifactId>rounding</artifactId>
      <version>[1,)</version>
    </dependency>
  </dependencies>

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
