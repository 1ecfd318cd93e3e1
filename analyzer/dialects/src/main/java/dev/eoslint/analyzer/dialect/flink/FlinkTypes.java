package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.knowledge.library.ApiTables;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Qualified names of Flink and its Kafka connector. */
final class FlinkTypes {

  static final String FLINK = "org.apache.flink.";
  static final String STREAMS = FLINK + "streaming.api.datastream.";
  static final String TABLES = FLINK + "table.api.";

  private static final String ENVIRONMENTS = FLINK + "streaming.api.environment.";
  private static final String CONNECTOR = FLINK + "connector.kafka.";
  private static final String LEGACY = FLINK + "streaming.connectors.kafka.";

  static final String ENVIRONMENT = ENVIRONMENTS + "StreamExecutionEnvironment";
  static final String CHECKPOINT_CONFIG = ENVIRONMENTS + "CheckpointConfig";
  static final String CONFIGURATION = FLINK + "configuration.Configuration";
  static final String OPTION = FLINK + "configuration.ConfigOption";
  static final String OPTION_BUILDER = FLINK + "configuration.ConfigOptions";
  static final String TABLE_ENVIRONMENT = TABLES + "TableEnvironment";
  static final String TABLE_CONFIG = TABLES + "TableConfig";
  static final String TABLE_SETTINGS = TABLES + "EnvironmentSettings";
  static final String TABLE_DESCRIPTOR = TABLES + "TableDescriptor";
  static final String STREAM = STREAMS + "DataStream";
  static final String TABLE = TABLES + "Table";

  static final String SOURCE = CONNECTOR + "source.KafkaSource";
  static final String SOURCE_BUILDER = SOURCE + "Builder";
  static final String OFFSETS = CONNECTOR + "source.enumerator.initializer.OffsetsInitializer";
  static final String SINK = CONNECTOR + "sink.KafkaSink";
  static final String SINK_BUILDER = SINK + "Builder";
  static final String SERIALIZER = CONNECTOR + "sink.KafkaRecordSerializationSchema";
  static final String SERIALIZER_BUILDER = SERIALIZER + "Builder";
  static final String JDBC_SINK = FLINK + "connector.jdbc.JdbcSink";

  static final Set<String> STREAM_ENVIRONMENTS =
      Set.of(ENVIRONMENT, ENVIRONMENTS + "LocalStreamEnvironment");
  static final Set<String> TABLE_ENVIRONMENTS =
      Set.of(
          TABLE_ENVIRONMENT,
          TABLES + "bridge.java.StreamTableEnvironment",
          TABLES + "StatementSet",
          TABLES + "bridge.java.StreamStatementSet");
  static final Set<String> PARAMETERS =
      Set.of(FLINK + "api.java.utils.ParameterTool", FLINK + "util.ParameterTool");
  static final Set<String> LEGACY_CONSUMERS =
      Set.of(LEGACY + "FlinkKafkaConsumer", LEGACY + "FlinkKafkaConsumer011");
  static final Set<String> LEGACY_PRODUCERS =
      Set.of(LEGACY + "FlinkKafkaProducer", LEGACY + "FlinkKafkaProducer011");

  /** The results of the methods of a function's context. A checkpoint covers what they change. */
  static final Map<String, String> OF_CONTEXT =
      Map.of(
          "timerService", FLINK + "streaming.api.TimerService",
          "getBroadcastState", FLINK + "api.common.state.BroadcastState",
          "windowState", FLINK + "api.common.state.KeyedStateStore",
          "globalState", FLINK + "api.common.state.KeyedStateStore",
          "output", "void");

  /** The enums whose constants are held as their names. */
  static final Set<String> ENUMS =
      Set.of(
          FLINK + "connector.base.DeliveryGuarantee",
          FLINK + "streaming.api.CheckpointingMode",
          FLINK + "core.execution.CheckpointingMode",
          LEGACY + "FlinkKafkaProducer.Semantic",
          LEGACY + "FlinkKafkaProducer011.Semantic");

  static final Set<String> OPTIONS =
      Set.of(
          ENVIRONMENTS + "ExecutionCheckpointingOptions",
          FLINK + "configuration.CheckpointingOptions",
          CONNECTOR + "source.KafkaSourceOptions");

  private static final Set<String> OTHERS = ApiTables.types("flink-types");

  private FlinkTypes() {}

  static boolean isKnown(String name) {
    return name.startsWith(FLINK)
        && Stream.of(
                OTHERS,
                STREAM_ENVIRONMENTS,
                TABLE_ENVIRONMENTS,
                PARAMETERS,
                LEGACY_CONSUMERS,
                LEGACY_PRODUCERS,
                ENUMS,
                OPTIONS)
            .anyMatch(names -> names.contains(name));
  }
}
