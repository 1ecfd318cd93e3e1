package com.example.labs;

import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.kafka.Record;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Channel;

@ApplicationScoped
public class Notices {
  @Inject
  @Channel("notices")
  MutinyEmitter<Record<String, String>> emitter;

  void announce(String sampleId, String finding) {
    Record<String, String> notice = Record.of(sampleId, "Result ready: " + finding);
    emitter.sendAndForget(notice);
  }
}
