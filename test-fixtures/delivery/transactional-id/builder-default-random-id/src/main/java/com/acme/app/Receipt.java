package com.acme.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;
import lombok.AllArgsConstructor;
import lombok.Data;
import lombok.NoArgsConstructor;

@lombok.Builder @Entity @Data @NoArgsConstructor @AllArgsConstructor public class Receipt {
    @Id
    @lombok.Builder.Default private String id = UUID.randomUUID().toString();
    private String eventId;
    private long cents;
}
