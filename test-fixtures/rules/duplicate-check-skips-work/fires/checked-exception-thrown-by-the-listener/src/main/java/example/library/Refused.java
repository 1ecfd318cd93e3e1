package example.library;

class Refused extends Exception {}
