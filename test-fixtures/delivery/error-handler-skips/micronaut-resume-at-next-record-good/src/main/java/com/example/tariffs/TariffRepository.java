package com.example.tariffs;

import io.micronaut.data.annotation.Query;
import io.micronaut.data.jdbc.annotation.JdbcRepository;
import io.micronaut.data.model.query.builder.sql.Dialect;
import io.micronaut.data.repository.GenericRepository;

@JdbcRepository(dialect = Dialect.POSTGRES)
public interface TariffRepository extends GenericRepository<Tariff, String> {
  @Query("INSERT INTO tariff (zone, plan) VALUES (:zone, :plan) ON CONFLICT (zone) DO UPDATE SET plan = EXCLUDED.plan")
  void upsert(String zone, String plan);
}
