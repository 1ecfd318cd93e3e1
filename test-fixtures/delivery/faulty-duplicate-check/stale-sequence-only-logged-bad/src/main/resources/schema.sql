CREATE TABLE meter_progress (meter_id VARCHAR(40) PRIMARY KEY, last_sequence BIGINT NOT NULL);
CREATE TABLE contracts (meter_id VARCHAR(40) PRIMARY KEY, watt_hours BIGINT NOT NULL);
