package com.example.contacts;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class ContactListener {
  private final ContactService contacts;

  @KafkaListener(topics = "contact-changes")
  public void onChange(ContactChanged change) {
    contacts.apply(change);
  }
}
