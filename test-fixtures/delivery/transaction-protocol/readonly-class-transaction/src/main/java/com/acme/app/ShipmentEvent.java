package com.acme.app;

public record ShipmentEvent(String id, String status) {
}
