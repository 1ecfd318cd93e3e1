<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>eoslint-maven-plugin</artifactId>
  <packaging>maven-plugin</packaging>

  <name>eoslint Maven plugin</name>
  <description>Goals that run eoslint in a Maven build.</description>

  <prerequisites>
    <maven>3.8.1</maven>
  </prerequisites>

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
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-rules</artifactId>
    </dependency>
    <dependency>
      <groupId>org.codehaus.plexus</groupId>
      <artifactId>plexus-utils</artifactId>
    </dependency>
    <!-- The version that m2e implements; its successor hides whether an IDE is behind it. -->
    <dependency>
      <groupId>org.sonatype.plexus</groupId>
      <artifactId>plexus-build-api</artifactId>
      <version>0.0.7</version>
    </dependency>
    <dependency>
      <groupId>javax.inject</groupId>
      <artifactId>javax.inject</artifactId>
      <version>1</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-model</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven</groupId>
      <artifactId>maven-plugin-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven.plugin-tools</groupId>
      <artifactId>maven-plugin-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.maven.resolver</groupId>
      <artifactId>maven-resolver-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The JVM of the analysis gets the options of the command's launcher. -->
      <resource>
        <targetPath>dev/eoslint/fork</targetPath>
        <directory>../cli/src/main/dist/lib</directory>
        <includes>
          <include>*.options</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-plugin-plugin</artifactId>
        <configuration>
          <goalPrefix>eoslint</goalPrefix>
          <helpPackageName>dev.eoslint.maven</helpPackageName>
        </configuration>
        <executions>
          <execution>
            <id>goal-that-helps</id>
            <goals>
              <goal>helpmojo</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>integration-tests</id>
      <activation>
        <property>
          <name>full</name>
        </property>
      </activation>
      <dependencies>
        <!-- Builds the command first, which the test 'adoption' compares the goals with. -->
        <dependency>
          <groupId>dev.eoslint</groupId>
          <artifactId>eoslint-cli</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-invoker-plugin</artifactId>
            <version>3.10.1</version>
            <configuration>
              <cloneClean>true</cloneClean>
              <cloneProjectsTo>${project.build.directory}/it</cloneProjectsTo>
              <goals>
                <goal>verify</goal>
              </goals>
              <localRepositoryPath>${project.build.directory}/it-repository</localRepositoryPath>
              <mavenOpts>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</mavenOpts>
              <mergeUserSettings>true</mergeUserSettings>
              <postBuildHookScript>check-build</postBuildHookScript>
              <!-- Only the test 'reuse' may depend on an earlier build. -->
              <properties>
                <eoslint.noCache>true</eoslint.noCache>
              </properties>
              <scriptVariables>
                <commandJar>${project.basedir}/../cli/target/eoslint.jar</commandJar>
              </scriptVariables>
              <settingsFile>src/it/settings.xml</settingsFile>
            </configuration>
            <executions>
              <execution>
                <id>integration-tests</id>
                <goals>
                  <goal>install</goal>
                  <goal>run</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
