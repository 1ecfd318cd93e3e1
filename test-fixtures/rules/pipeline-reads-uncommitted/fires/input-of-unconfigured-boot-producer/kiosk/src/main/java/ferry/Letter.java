package ferry;

record Letter(String topic, String text) {}
