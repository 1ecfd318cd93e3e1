CREATE TABLE processed_order (number VARCHAR(32) PRIMARY KEY, at VARCHAR(32));
