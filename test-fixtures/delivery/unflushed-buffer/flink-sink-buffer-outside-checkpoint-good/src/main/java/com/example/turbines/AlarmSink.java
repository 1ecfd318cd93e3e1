package com.example.turbines;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.functions.sink.RichSinkFunction;

public class AlarmSink extends RichSinkFunction<String> implements CheckpointedFunction {
  private final List<String> waiting = new ArrayList<>();
  private final String jdbcUrl;

  public AlarmSink(String jdbcUrl) {
    this.jdbcUrl = jdbcUrl;
  }

  @Override
  public void invoke(String alarm, Context context) throws SQLException {
    waiting.add(alarm);
    if (waiting.size() >= 500) {
      write();
    }
  }

  @Override
  public void finish() throws SQLException {
    write();
  }

  @Override
  public void snapshotState(FunctionSnapshotContext context) throws SQLException {
    write();
  }

  @Override
  public void initializeState(FunctionInitializationContext context) {}

  private void write() throws SQLException {
    try (Connection c = DriverManager.getConnection(jdbcUrl);
        PreparedStatement insert = c.prepareStatement("INSERT INTO alarms (id, line) VALUES (?, ?) ON CONFLICT (id) DO NOTHING")) {
      for (String alarm : waiting) {
        insert.setString(1, alarm.split(";")[0]);
        insert.setString(2, alarm);
        insert.addBatch();
      }
      insert.executeBatch();
    }
    waiting.clear();
  }
}
