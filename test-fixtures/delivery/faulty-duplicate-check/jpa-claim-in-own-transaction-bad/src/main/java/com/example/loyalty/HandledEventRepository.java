package com.example.loyalty;

import org.springframework.data.jpa.repository.JpaRepository;

public interface HandledEventRepository extends JpaRepository<HandledEvent, String> {}
