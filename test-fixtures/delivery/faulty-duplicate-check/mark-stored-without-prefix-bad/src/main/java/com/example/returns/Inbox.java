package com.example.returns;

import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class Inbox {
  private final InboxEntryRepository entries;

  public boolean contains(String key) {
    return entries.findById(key).isPresent();
  }

  public void add(String key) {
    entries.save(new InboxEntry(key));
  }
}
