CREATE TABLE ledger (id VARCHAR(100), amount BIGINT);
