package com.example.parcels;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Repository;

@Repository
public class ParcelDao {
  private final JdbcTemplate jdbc;

  ParcelDao(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  public void locate(String barcode, String depot) {
    jdbc.update("INSERT INTO parcel_location (barcode, depot) VALUES (?, ?) ON CONFLICT (barcode) DO UPDATE SET depot = EXCLUDED.depot", barcode, depot);
  }
}
