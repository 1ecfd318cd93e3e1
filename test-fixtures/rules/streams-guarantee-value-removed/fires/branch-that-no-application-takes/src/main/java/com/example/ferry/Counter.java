package com.example.ferry;

import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.Topology;

public final class Counter {
  public static void main(String[] args) {
    new KafkaStreams(new Topology(), Settings.plain()).start();
  }
}
