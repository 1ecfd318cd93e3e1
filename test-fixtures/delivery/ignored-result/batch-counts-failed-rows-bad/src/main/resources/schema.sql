CREATE TABLE parcel_location (barcode VARCHAR(40) PRIMARY KEY, depot VARCHAR(40));
