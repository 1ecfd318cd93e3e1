<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>depot</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-connector-kafka</artifactId><version>3.4.0-1.20</version></dependency>
  </dependencies>
</project>
