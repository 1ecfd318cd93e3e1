package com.acme.ferry;

record TripBooked(String id) {}
