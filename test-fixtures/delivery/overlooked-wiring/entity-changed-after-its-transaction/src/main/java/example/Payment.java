package example;

public record Payment(String id, long amount) {}
