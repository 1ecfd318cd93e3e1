<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>depot</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-sql-connector-kafka_2.12</artifactId><version>1.13.6</version></dependency>
  </dependencies>
</project>
