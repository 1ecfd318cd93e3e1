package com.example.contacts;

import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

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
    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
      @Override
      public void afterCommit() {
        seen.remember(change.eventId());
      }
    });
  }
}
