package com.example.parcels;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class ScanListener {
  private static final Logger LOG = LoggerFactory.getLogger(ScanListener.class);
  private final ParcelDao parcels;
  private final MeterRegistry metrics;

  ScanListener(ParcelDao parcels, MeterRegistry metrics) {
    this.parcels = parcels;
    this.metrics = metrics;
  }

  @KafkaListener(topics = "parcel-scans")
  void onScans(List<ConsumerRecord<String, String>> scans) {
    for (int i = 0; i < scans.size(); i++) {
      ConsumerRecord<String, String> scan = scans.get(i);
      try {
        parcels.locate(scan.key(), scan.value());
      } catch (DataAccessException e) {
        metrics.counter("scans.failed").increment();
        LOG.warn("Scan of {} failed", scan.key(), e);
      }
    }
  }
}
