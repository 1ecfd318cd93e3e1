package com.example.archive;

import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;

@Document("invoices")
public record ArchivedInvoice(@Id String id, String customerId, String xml) {}
