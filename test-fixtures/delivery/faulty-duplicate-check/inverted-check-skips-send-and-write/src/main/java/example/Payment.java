package example;

public record Payment(String eventId, String accountId, long cents, long version) {}
