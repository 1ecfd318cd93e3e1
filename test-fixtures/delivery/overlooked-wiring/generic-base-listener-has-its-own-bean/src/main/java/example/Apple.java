package example;

record Apple(String id) {}
