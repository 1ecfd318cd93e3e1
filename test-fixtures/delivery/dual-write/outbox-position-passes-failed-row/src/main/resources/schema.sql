CREATE TABLE outbox_events (id VARCHAR(100) PRIMARY KEY, amount BIGINT, sent BOOLEAN);
CREATE TABLE outbox_position (last_id VARCHAR(100));
