package com.example.consent;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class ConsentListener {
  private final ConsentRepository consents;

  ConsentListener(ConsentRepository consents) {
    this.consents = consents;
  }

  @KafkaListener(topics = "consents", containerFactory = "consentFactory")
  void onConsent(ConsumerRecord<String, String> consent) {
    consents.save(new Consent(consent.key(), consent.value()));
  }
}
