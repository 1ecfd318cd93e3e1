package com.example.seats;

public record SeatAssigned(String ticketId, String seat) {}
