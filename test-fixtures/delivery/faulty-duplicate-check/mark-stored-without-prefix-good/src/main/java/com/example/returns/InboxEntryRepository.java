package com.example.returns;

import org.springframework.data.jpa.repository.JpaRepository;

public interface InboxEntryRepository extends JpaRepository<InboxEntry, String> {}
