CREATE TABLE turnstile_events (
  entry_id STRING,
  badge ROW<holder STRING, zone INT>
) WITH (
  'connector' = 'kafka',
  'topic' = 'turnstile-events',
  'properties.bootstrap.servers' = 'kafka.example.com:9092',
  'properties.group.id' = 'entry-archive',
  'properties.auto.offset.reset' = 'earliest',
  'properties.enable.auto.commit' = 'true',
  'scan.startup.mode' = 'group-offsets',
  'format' = 'json'
);

CREATE TABLE entries (
  entry_id STRING,
  holder STRING,
  zone INT,
  PRIMARY KEY (entry_id) NOT ENFORCED
) WITH (
  'connector' = 'print'
);

INSERT INTO entries SELECT entry_id, badge.holder, badge.zone FROM turnstile_events;
