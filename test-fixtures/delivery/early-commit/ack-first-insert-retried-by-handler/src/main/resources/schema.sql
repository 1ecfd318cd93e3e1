CREATE TABLE scans (parcel VARCHAR(100));
