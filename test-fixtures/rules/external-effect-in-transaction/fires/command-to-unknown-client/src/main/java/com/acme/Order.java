package com.acme;

record Order(String id, long cents) {}
