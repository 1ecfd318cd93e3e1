package example.library;

record Loan(String id) {}
