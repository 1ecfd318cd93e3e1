package com.example.contacts;

import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@RequiredArgsConstructor
public class ContactService {
  private final ContactRepository contacts;
  private final SeenEvents seen;

  @Transactional
  public void apply(ContactChanged change) {
    if (seen.has(change.eventId())) {
      return;
    }
    contacts.save(new Contact(change.customerId(), change.email(), change.phone()));
    seen.remember(change.eventId());
  }
}
