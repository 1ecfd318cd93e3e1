<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>com.shelfwise</groupId>
    <artifactId>shop</artifactId>
    <version>1.0.0</version>
  </parent>

  <artifactId>catalog</artifactId>

  <dependencies>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>never-fetched</artifactId>
      <version>1.0</version>
    </dependency>
    <dependency>
      <groupId>org.bookbinders</groupId>
      <artifactId>covers</artifactId>
      <version>1.0</version>
    </dependency>
  </dependencies>
</project>
