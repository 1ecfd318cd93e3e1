package com.example.bins;

import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

@Document("bins")
public record Bin(@Id String id, long revision, Integer quantity) {}
