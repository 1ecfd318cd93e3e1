package com.acme.cellar;

import org.springframework.data.jpa.repository.JpaRepository;

public interface Casks extends JpaRepository<Cask, Long> {
  boolean existsByLastEvent(String event);
}
