CREATE TABLE truck (id BIGSERIAL PRIMARY KEY, plate VARCHAR(20) UNIQUE);
CREATE TABLE trailer (plate VARCHAR(20), CONSTRAINT one_plate PRIMARY KEY (plate));
CREATE TABLE driver (licence VARCHAR(20));
CREATE UNIQUE INDEX one_licence ON driver (lower(licence));
CREATE TABLE gate (label VARCHAR(20));
ALTER TABLE ONLY gate ADD CONSTRAINT one_label UNIQUE (label);
