<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.shelfwise</groupId>
  <artifactId>prices</artifactId>
  <version>1.0.0</version>

  <description>Gets the layout library only for the HTML page, or if it asks for it.</description>

  <build>
    <plugins>
      <plugin>
        <groupId>dev.eoslint</groupId>
        <artifactId>eoslint-maven-plugin</artifactId>
        <version>@project.version@</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>for-offline-use</id>
      <build>
        <plugins>
          <plugin>
            <groupId>dev.eoslint</groupId>
            <artifactId>eoslint-maven-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>dev.eoslint</groupId>
                <artifactId>eoslint-reports</artifactId>
                <version>@project.version@</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
