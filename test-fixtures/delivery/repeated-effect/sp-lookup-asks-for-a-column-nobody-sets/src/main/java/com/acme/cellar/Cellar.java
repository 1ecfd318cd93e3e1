package com.acme.cellar;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Cellar {
  public record Tapped(String event, Long cask, int liters) {}

  @Autowired private Casks casks;

  @Transactional
  @KafkaListener(topics = "tapped")
  public void onTapped(Tapped tapped) {
    if (casks.existsByLastEvent(tapped.event())) {
      return;
    }
    Cask cask = casks.findById(tapped.cask()).orElseThrow();
    cask.draw(tapped.liters());
    casks.save(cask);
  }
}
