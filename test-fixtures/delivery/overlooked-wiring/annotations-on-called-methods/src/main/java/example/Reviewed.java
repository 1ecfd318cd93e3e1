package example;

public @interface Reviewed {}
