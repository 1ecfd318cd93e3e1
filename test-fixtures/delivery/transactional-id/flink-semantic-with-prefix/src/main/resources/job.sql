SET 'execution.checkpointing.interval' = '10s';
CREATE TABLE parcels (code STRING) WITH (
 'connector' = 'kafka',
 'topic' = 'parcels',
 'properties.bootstrap.servers' = 'kafka:9092',
 'properties.group.id' = 'g',
 'properties.isolation.level' = 'read_committed',
 'format' = 'json'
);
CREATE TABLE sorted (code STRING) WITH (
 'connector' = 'kafka',
 'topic' = 'sorted',
 'properties.bootstrap.servers' = 'kafka:9092',
 'properties.transaction.timeout.ms' = '600000',
 'sink.transactional-id-prefix' = 'depot-sorted',
 'sink.semantic' = 'exactly-once',
 'format' = 'json'
);
INSERT INTO sorted SELECT * FROM parcels;
