package com.acme.ferry;

record TripEnded(String id) {}
