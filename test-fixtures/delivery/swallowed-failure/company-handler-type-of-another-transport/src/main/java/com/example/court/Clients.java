package com.example.court;

import org.springframework.kafka.core.KafkaTemplate;

record Clients(KafkaTemplate<String, String> kafka) {}
