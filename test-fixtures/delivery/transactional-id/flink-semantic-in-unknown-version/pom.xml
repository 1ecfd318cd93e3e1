<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>depot</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-kafka</artifactId></dependency>
  </dependencies>
</project>
