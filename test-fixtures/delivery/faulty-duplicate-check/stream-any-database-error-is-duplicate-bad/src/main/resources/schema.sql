CREATE TABLE counted_donations (donation_id VARCHAR(64) PRIMARY KEY);
CREATE TABLE campaigns (id VARCHAR(64) PRIMARY KEY, raised BIGINT NOT NULL);
