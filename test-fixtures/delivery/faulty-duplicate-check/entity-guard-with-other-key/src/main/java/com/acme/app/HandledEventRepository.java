package com.acme.app;

import org.springframework.data.jpa.repository.JpaRepository;

public interface HandledEventRepository extends JpaRepository<HandledEvent, String> {
}
