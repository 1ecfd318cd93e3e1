package example;

record Pear(String id) {}
