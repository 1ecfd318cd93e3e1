package com.brookfield.offers;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class OutboxRow {

    @Id
    private String id;
    private String text;

    protected OutboxRow() {}

    public OutboxRow(String text) {
        this.id = text;
        this.text = text;
    }
}
