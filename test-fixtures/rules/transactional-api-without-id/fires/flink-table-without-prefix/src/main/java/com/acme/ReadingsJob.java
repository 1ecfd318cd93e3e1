package com.acme;

import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;

public class ReadingsJob {
  public static void main(String[] args) throws Exception {
    TableEnvironment tables = TableEnvironment.create(EnvironmentSettings.inStreamingMode());
    tables.getConfig().set("execution.checkpointing.interval", "10 s");
    tables.executeSql(
        "CREATE TABLE raw_readings (meter STRING, kwh DOUBLE) WITH ("
            + "'connector' = 'kafka', "
            + "'topic' = 'raw-readings', "
            + "'properties.bootstrap.servers' = 'kafka:9092', "
            + "'properties.group.id' = 'meters', "
            + "'properties.isolation.level' = 'read_committed', "
            + "'format' = 'json')");
    tables.executeSql(
        "CREATE TABLE readings (meter STRING, kwh DOUBLE) WITH ("
            + "'connector' = 'kafka', "
            + "'topic' = 'readings', "
            + "'properties.bootstrap.servers' = 'kafka:9092', "
            + "'sink.delivery-guarantee' = 'exactly-once', " // expect: transactional-api-without-id (error)
            + "'properties.transaction.timeout.ms' = '900000', "
            + "'format' = 'json')");
    tables.executeSql("INSERT INTO readings SELECT meter, kwh FROM raw_readings WHERE kwh > 0");
  }
}
