package example.library;

record Request(Long id, String title) {}
