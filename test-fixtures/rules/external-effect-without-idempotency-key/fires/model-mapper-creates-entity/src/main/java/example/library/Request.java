package example.library;

record Request(String title) {}
